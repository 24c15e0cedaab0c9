import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { decodeText, MAX_TEXT_BYTES, type TextOptions, tooLong } from "../decode-text.ts";
import { DocumentError } from "../error.ts";

const CHUNK_BYTES = 64 * 1024;

/**
 * Reads a file and decodes it with `decodeText`. Pipes and devices are read until end of file. Errors identify the file
 * by `options.name`, which defaults to the path.
 *
 * @throws DocumentError `NotFound`, `Unreadable`, `Malformed`, `LimitExceeded`
 */
export function readTextFile(path: string, options: TextOptions = {}): string {
  const { name = path, maxBytes = MAX_TEXT_BYTES } = options;
  return decodeText(readBytes(path, name, maxBytes), { name, maxBytes });
}

/**
 * Reads a file that may be binary, with the size limit of `readTextFile`.
 *
 * @throws DocumentError `NotFound`, `Unreadable`, `LimitExceeded`
 */
export function readFileBytes(path: string): Uint8Array {
  const bytes = readBytes(path, path, MAX_TEXT_BYTES);
  if (bytes.length > MAX_TEXT_BYTES) throw tooLong(MAX_TEXT_BYTES, path);
  return bytes;
}

function readBytes(path: string, name: string, maxBytes: number): Uint8Array {
  let file: number | undefined;
  try {
    file = openSync(path, "r");
    const stats = fstatSync(file);
    if (stats.isDirectory())
      throw new DocumentError("Unreadable", "this path cannot be read: it is a directory, not a file", {
        name,
      });
    if (stats.size > maxBytes) throw tooLong(maxBytes, name);
    return readToEnd(file, maxBytes);
  } catch (cause) {
    throw cause instanceof DocumentError ? cause : unreadable(cause, name);
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

/** Reads at most one byte more than the limit, so that `decodeText` can reject oversized input. */
function readToEnd(file: number, maxBytes: number): Uint8Array {
  const chunks: Uint8Array[] = [];
  let total = 0;
  while (total <= maxBytes) {
    const chunk = new Uint8Array(Math.min(CHUNK_BYTES, maxBytes + 1 - total));
    const length = readSync(file, chunk);
    if (length === 0) break;
    chunks.push(chunk.subarray(0, length));
    total += length;
  }
  return new Uint8Array(Buffer.concat(chunks));
}

function unreadable(cause: unknown, name: string): DocumentError {
  const code = cause instanceof Error && "code" in cause ? cause.code : undefined;
  switch (code) {
    case "ENOENT":
    case "ENOTDIR":
      return new DocumentError("NotFound", "this file cannot be read: it does not exist", { name }, cause);
    case "EACCES":
    case "EPERM":
      return new DocumentError("Unreadable", "this file cannot be read: permission denied", { name }, cause);
    default:
      return new DocumentError("Unreadable", "this file cannot be read", { name }, cause);
  }
}
