import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { extname, join, normalize } from "node:path";
import { LruMap } from "@mobilecoin-ts/runtime";
import { compress, preferredEncoding } from "./content-encoding.ts";
import { rejectForLackOfRoom, tryReserveBody } from "./unsent-responses.ts";

const TYPES: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".ico": "image/x-icon",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
  ".woff2": "font/woff2",
};

/**
 * The file that lists headers for all responses, one per line below a path pattern, in the format that static hosts
 * use.
 */
const HEADERS_FILE = "_headers";
/** The path prefix of built files. Their names include a content hash, so they can be cached forever. */
const HASHED = "/files/";
/** The content types that benefit from compression. Fonts and PNG images are already compressed. */
const COMPRESSIBLE = /^text\/|json|xml|wasm|icon/;
/** Smaller files fit in one packet anyway. */
const MIN_COMPRESSED_BYTES = 1024;
/** The number of compressed copies to cache. The limit evicts the copies of files that have been replaced. */
const MAX_CACHED_COPIES = 1000;

/**
 * Serves the files in a directory, using `index.html` for directory paths. Files are compressed with Brotli or gzip on
 * first use if the client accepts it, and the result is cached until the file changes.
 *
 * @param prefix the URL path at which the directory is mounted, with a trailing slash.
 * @returns a handler that resolves to false, without responding, if the file does not exist.
 */
export function staticFiles(
  directory: string,
  prefix = "/",
): (request: IncomingMessage, response: ServerResponse) => Promise<boolean> {
  const headers = headersOf(join(directory, HEADERS_FILE));
  const compressedByTag = new LruMap<Promise<Buffer>>(MAX_CACHED_COPIES);
  return async (request, response) => {
    if (request.method !== "GET" && request.method !== "HEAD") return false;
    const path = pathIn(request.url ?? "", prefix);
    const content = path === undefined ? undefined : await contentOf(join(directory, path));
    if (path === undefined || content === undefined) return false;
    request.resume();
    for (const [name, value] of headers) response.setHeader(name, value);
    const type = TYPES[extname(path)] ?? "application/octet-stream";
    const isCompressible = content.length >= MIN_COMPRESSED_BYTES && COMPRESSIBLE.test(type);
    if (isCompressible) response.appendHeader("vary", "Accept-Encoding");
    const encoding = isCompressible ? preferredEncoding(request.headers["accept-encoding"]) : undefined;
    const hash = createHash("sha256").update(content).digest("base64url").slice(0, 22);
    const tag = encoding === undefined ? `"${hash}"` : `"${hash}-${encoding}"`;
    response.setHeader("etag", tag);
    response.setHeader(
      "cache-control",
      path.startsWith(HASHED) ? "public, max-age=31536000, immutable" : "no-cache",
    );
    // The header may list several tags, and a proxy may have marked them as weak.
    if (request.headers["if-none-match"]?.includes(tag)) {
      response.writeHead(304).end();
      return true;
    }
    let body = content;
    if (encoding !== undefined) {
      const compressed = compressedByTag.get(tag) ?? compress(content, encoding);
      compressedByTag.set(tag, compressed);
      body = await compressed;
      response.setHeader("content-encoding", encoding);
    }
    const reserved = tryReserveBody(response, body);
    if (reserved === undefined) {
      rejectForLackOfRoom(response);
      return true;
    }
    response.writeHead(200, { "content-type": type, "content-length": body.length });
    void reserved.end();
    return true;
  };
}

/**
 * Returns the path that a URL refers to, relative to the directory. Returns undefined if the URL is invalid, hidden or
 * outside the prefix.
 */
function pathIn(url: string, prefix: string): string | undefined {
  const [path = ""] = url.split(/[?#]/, 1);
  if (!path.startsWith(prefix)) return undefined;
  let decoded: string;
  try {
    decoded = decodeURIComponent(path.slice(prefix.length));
  } catch {
    return undefined;
  }
  // Normalizing as an absolute path prevents `..` from escaping the directory.
  const inside = normalize(`/${decoded.replaceAll("\\", "/")}`);
  const isHidden = /\/[._]|\0/.test(inside);
  if (isHidden) return undefined;
  return inside.endsWith("/") ? `${inside}index.html` : inside;
}

async function contentOf(file: string): Promise<Buffer | undefined> {
  try {
    return await readFile(file);
  } catch {
    return undefined;
  }
}

function headersOf(file: string): [name: string, value: string][] {
  if (!existsSync(file)) return [];
  return readFileSync(file, "utf8")
    .split("\n")
    .flatMap((line): [string, string][] => {
      const [, name, value] = /^\s+([\w-]+):\s*(.+)$/.exec(line) ?? [];
      return name === undefined || value === undefined ? [] : [[name, value]];
    });
}
