import { readFile } from "node:fs/promises";
import { type BlockData, decodeArchiveBlock, decodeArchiveBlocks, LedgerError } from "@mobilecoin-ts/ledger";

/** Reads a whole file. Throws `IO` on failure. */
export async function readArchiveFile(path: string): Promise<Uint8Array> {
  try {
    return await readFile(path);
  } catch (cause) {
    throw new LedgerError("archive", "IO", `cannot read ${path}`, { cause, data: { file: path } });
  }
}

/**
 * Reads and validates single or merged archive files, and yields their blocks in the order of `paths` (03 section
 * 2.8.3).
 *
 * @throws LedgerError area `archive`: `NotAnArchive`, with the file name in the message and the validation error as its
 * cause, or `IO` if a file cannot be read.
 */
export async function* readArchiveFiles(paths: readonly string[]): AsyncGenerator<BlockData> {
  for (const path of paths) yield* decodeArchiveFile(await readArchiveFile(path), path);
}

/**
 * Decodes a single-block or merged archive file. The two formats cannot be confused, because a merged file nests its
 * blocks one level deeper.
 */
function decodeArchiveFile(bytes: Uint8Array, path: string): BlockData[] {
  const failures: unknown[] = [];
  for (const decode of [(input: Uint8Array) => [decodeArchiveBlock(input)], decodeArchiveBlocks]) {
    try {
      return decode(bytes);
    } catch (cause) {
      failures.push(cause);
    }
  }
  // Decoding with the wrong format yields an invalid or empty message. A block validation error means that the format
  // was right.
  const validationError = failures.find(
    (error) => error instanceof LedgerError && error.code !== "ObjectMissing",
  );
  throw notAnArchive(path, validationError ?? failures[0]);
}

/** Decodes a single-block archive file. Throws `NotAnArchive` if it is invalid. */
export function decodeSingle(bytes: Uint8Array, path: string): BlockData {
  try {
    return decodeArchiveBlock(bytes);
  } catch (cause) {
    throw notAnArchive(path, cause);
  }
}

function notAnArchive(path: string, cause: unknown): LedgerError<"archive"> {
  const reason = cause instanceof Error ? cause.message : "the file cannot be read";
  return new LedgerError("archive", "NotAnArchive", `${path} is not a valid archive file: ${reason}`, {
    cause,
    data: { file: path, ...(cause instanceof LedgerError ? cause.data : {}) },
  });
}
