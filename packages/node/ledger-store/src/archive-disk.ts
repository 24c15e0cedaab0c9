import { createReadStream } from "node:fs";
import { readdir, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { inOnePart, LedgerError, type OpenArchiveFile } from "@mobilecoin-ts/ledger";

/** Files larger than this are streamed instead of read in one call. */
const MAX_UNSTREAMED_BYTES = 1024 * 1024;

/**
 * Opens an archive file at a `file:` URL. Returns undefined if the file does not exist.
 *
 * @throws LedgerError `IO` (area `archive`)
 */
export const openArchiveFileOnDisk: OpenArchiveFile = async (url, signal) => {
  const path = fileURLToPath(url);
  try {
    const { size } = await stat(path);
    signal?.throwIfAborted();
    return size > MAX_UNSTREAMED_BYTES ? partsOf(path) : inOnePart(new Uint8Array(await readFile(path)));
  } catch (cause) {
    if (isMissing(cause)) return undefined;
    throw unreadable(path, cause);
  }
};

async function* partsOf(path: string): AsyncGenerator<Uint8Array> {
  try {
    yield* createReadStream(path);
  } catch (cause) {
    throw unreadable(path, cause);
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "ENOENT";
}

function unreadable(path: string, cause: unknown): LedgerError<"archive"> {
  return new LedgerError("archive", "IO", `cannot read ${path}`, { cause, data: { file: path } });
}

/** The number of directory levels above a block file. Each level is named with two hex digits. */
const DIRECTORY_DEPTH = 7;

/**
 * Returns the index of the first block after `index` in an archive directory. Returns undefined if the archive is not
 * on the local disk.
 *
 * @throws LedgerError area `archive`: `NoBlocks` if the directory does not exist, or `IO`.
 */
export function nextBlockOnDisk(archive: URL, index: bigint): Promise<bigint | undefined> | undefined {
  return archive.protocol === "file:" ? nextBlockIn(fileURLToPath(archive), "", index) : undefined;
}

async function nextBlockIn(directory: string, digits: string, after: bigint): Promise<bigint | undefined> {
  const names = await namesIn(directory, digits === "");
  if (digits.length === 2 * DIRECTORY_DEPTH) {
    const indexes = names
      .filter((name) => /^[0-9a-f]{16}\.pb$/.test(name))
      .map((name) => BigInt(`0x${name.slice(0, 16)}`));
    return indexes.find((index) => index > after);
  }
  for (const name of names) {
    if (!/^[0-9a-f]{2}$/.test(name)) continue;
    const last = BigInt(`0x${(digits + name).padEnd(16, "f")}`);
    const found = last > after ? await nextBlockIn(join(directory, name), digits + name, after) : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}

async function namesIn(directory: string, isArchive: boolean): Promise<readonly string[]> {
  try {
    return (await readdir(directory)).sort();
  } catch (cause) {
    if (isMissing(cause) && isArchive) {
      throw new LedgerError("archive", "NoBlocks", `directory ${directory} does not exist`, {
        data: { file: directory },
      });
    }
    throw unreadable(directory, cause);
  }
}
