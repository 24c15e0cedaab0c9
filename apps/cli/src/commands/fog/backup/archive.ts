/** The tar format of a host's backup (docs/stored-data.md). Reading treats an archive as untrusted. */
import { createHash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { posix } from "node:path";
import { decodeText } from "@mobilecoin-ts/documents";
import { Header, Parser, Pax, type ReadEntry } from "tar";
import { CliError } from "../../../core/cli-error.ts";
import { parseConfig, type SiteConfig } from "../site/site-config.ts";

/** Archives are held in memory. The largest file is normally the measured Node.js, with about 120 MB. */
export const MAX_BYTES = 2 ** 30;
export const MAX_ENTRIES = 20_000;
/** The directory that holds the files from outside the host's directory, under their absolute paths. */
export const EXTERNAL = "external";
export const LOCK = "enclaves.lock.json";

const BLOCK_BYTES = 512;
const MAGIC_OFFSET = 257;
const CHECKSUM_PREFIX = "sha256:";

export interface Entry {
  /** The contents of a file. A directory has none. */
  readonly bytes?: Buffer;
  readonly mode: number;
  readonly mtime: Date;
  /** The names of the owner and the group, which are empty if unknown. */
  readonly user: string;
  readonly group: string;
}

/** Entries by their relative paths. The host's directory has the empty path. */
export type Entries = ReadonlyMap<string, Entry>;

export interface Archive {
  readonly entries: Entries;
  /** The targets of the symbolic links that lead to no file in the archive. Only `tar` itself stores links. */
  readonly links: ReadonlyMap<string, string>;
}

/** Returns an archive in the pax format, with each file's checksum in a comment. */
export function formatArchive(entries: Entries): Buffer {
  const blocks: Uint8Array[] = [];
  for (const name of [...entries.keys()].sort()) {
    const { bytes, mode, mtime, user, group } = entries.get(name)!;
    const fields = {
      path: bytes === undefined && name !== "" ? `./${name}/` : `./${name}`,
      size: bytes?.length ?? 0,
      uname: user,
      gname: group,
    };
    blocks.push(new Pax({ ...fields, ...(bytes && { comment: formatChecksum(bytes) }) }).encode());

    const header = Buffer.alloc(BLOCK_BYTES);
    new Header({ ...fields, mode, mtime, uid: 0, gid: 0, type: bytes ? "File" : "Directory" }).encode(header);
    blocks.push(header);
    if (bytes) blocks.push(bytes, Buffer.alloc((BLOCK_BYTES - (bytes.length % BLOCK_BYTES)) % BLOCK_BYTES));
  }
  return Buffer.concat([...blocks, Buffer.alloc(2 * BLOCK_BYTES)]);
}

/** Returns whether the bytes look like a host's backup, without validating them. */
export function looksLikeBackup(bytes: Buffer): boolean {
  return isTar(bytes) && bytes.includes("./fog.toml\0");
}

/** Reads a whole archive, and resolves its links. @throws CliError unless it is complete and all of its paths are safe */
export function readArchive(file: string): Archive {
  const reject = (reason: string): never => {
    throw new CliError(`${file} is not a valid backup of a Fog host: ${reason}`);
  };
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats === undefined) throw new CliError(`${file} not found`, { advice: "mount the backup storage" });
  if (!stats.isFile()) reject("it is not a regular file");
  if (stats.size > MAX_BYTES) reject(`it has more than ${MAX_BYTES} bytes`);

  const entries = new Map<string, Entry>();
  const targets = new Map<string, string>();
  for (const { header, bytes } of parseTar(readFileSync(file), reject)) {
    const { path, type, linkpath = "", extended } = header;
    const quoted = JSON.stringify(path);
    const name = normalizeName(path) ?? reject(`the path ${quoted} is not safe`);
    if (entries.has(name) || targets.has(name)) reject(`${quoted} appears twice`);
    if (extended?.comment?.startsWith(CHECKSUM_PREFIX) && extended.comment !== formatChecksum(bytes))
      reject(`${quoted} does not match its checksum`);

    const attributes = {
      mode: (header.mode ?? 0o600) & 0o777,
      mtime: header.mtime ?? new Date(),
      user: header.uname ?? "",
      group: header.gname ?? "",
    };
    if (type === "Directory") entries.set(name, attributes);
    else if (type === "File") entries.set(name, { ...attributes, bytes });
    else if (type === "SymbolicLink") targets.set(name, linkpath);
    else if (type === "Link") {
      const original = entries.get(normalizeName(linkpath) ?? "");
      entries.set(name, original?.bytes ? original : reject(`${quoted} links to no file in the archive`));
    } else reject(`${quoted} is not a file or a directory`);
  }

  const links = new Map<string, string>();
  for (const [name, target] of targets) {
    const original = posix.isAbsolute(target) ? undefined : entries.get(posix.join(name, "..", target));
    if (original?.bytes) entries.set(name, original);
    else links.set(name, target);
  }

  let total = 0;
  for (const [name, { bytes }] of entries) {
    total += bytes?.length ?? 0;
    const parent = name.slice(0, Math.max(0, name.lastIndexOf("/")));
    if (!entries.has(parent) || entries.get(parent)?.bytes)
      reject(`${JSON.stringify(name)} is not in one of its directories`);
  }
  if (total > MAX_BYTES) reject(`its files have more than ${MAX_BYTES} bytes`);
  if (!entries.get("fog.toml")?.bytes) reject("it has no fog.toml");
  return { entries, links };
}

/** Returns the configuration in the entries that `readArchive` returned for a file. @throws DocumentError */
export function readConfig(entries: Entries, file: string): SiteConfig {
  const name = `fog.toml in ${file}`;
  return parseConfig(decodeText(entries.get("fog.toml")!.bytes!, { name }), name);
}

function parseTar(archive: Buffer, reject: (reason: string) => never) {
  // The parser would decompress other formats, whose size is not limited.
  if (!isTar(archive)) reject("it is not an uncompressed tar archive");
  const parsed: { header: ReadEntry; chunks: Buffer[] }[] = [];
  let problem: string | undefined;
  let isComplete = false;
  const parser = new Parser({ strict: true, brotli: false, zstd: false });
  parser.on("entry", (header: ReadEntry) => {
    const chunks: Buffer[] = [];
    if (parsed.push({ header, chunks }) > MAX_ENTRIES) reject(`it has more than ${MAX_ENTRIES} entries`);
    header.on("data", (chunk) => chunks.push(chunk));
  });
  parser.on("ignoredEntry", () => (problem ??= "it has an entry of an unsupported type"));
  parser.on("error", () => (problem ??= "it is truncated or corrupt"));
  parser.on("eof", () => (isComplete = true));
  parser.end(archive);

  if (problem !== undefined || !isComplete) reject(problem ?? "it is truncated or corrupt");
  return parsed.map(({ header, chunks }) => ({ header, bytes: Buffer.concat(chunks) }));
}

function isTar(bytes: Buffer): boolean {
  const isGzip = bytes[0] === 0x1f;
  return !isGzip && bytes.toString("latin1", MAGIC_OFFSET, MAGIC_OFFSET + 5) === "ustar";
}

/** Returns a path without `.` segments, or undefined if it could leave its directory or has control characters. */
function normalizeName(path: string): string | undefined {
  const segments = path.split("/").filter((segment) => segment !== "" && segment !== ".");
  return path.startsWith("/") || segments.includes("..") || /[\\\p{Cc}]/u.test(path)
    ? undefined
    : segments.join("/");
}

function formatChecksum(bytes: Buffer): string {
  return `${CHECKSUM_PREFIX}${createHash("sha256").update(bytes).digest("hex")}`;
}
