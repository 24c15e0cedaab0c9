import { join } from "node:path";
import { compareBytes } from "@mobilecoin-ts/crypto";
import {
  archiveBlockPath,
  DEFAULT_MERGE_BUCKETS,
  encodeArchiveBlock,
  LedgerError,
  mergedArchivePath,
} from "@mobilecoin-ts/ledger";
import { pathExists, writeFileAtomically } from "@mobilecoin-ts/runtime/files";
import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";
import type { LedgerStore } from "./ledger-store.ts";
import { mergedArchiveParts } from "./merged-archive.ts";
import { decodeSingle, readArchiveFile } from "./read-archive-files.ts";

export interface ExportArchiveOptions {
  /** The sizes of the merged files to write, in blocks. Sizes 0 and 1 are ignored. */
  readonly mergeBuckets?: readonly bigint[];
  /**
   * Set this if the same ledger was just exported to the directory. The export then skips reading and comparing the
   * newest file.
   */
  readonly isContinued?: boolean;
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: {
    readonly blockIndex: BlockIndex;
    readonly blockCount: BlockCount;
  }) => void;
}

/** Writes a file atomically. Throws `IO` on failure, or the signal's reason if it has been aborted. */
async function writeArchiveFile(
  path: string,
  content: Uint8Array | AsyncIterable<Uint8Array>,
  signal: AbortSignal | undefined,
): Promise<void> {
  try {
    await writeFileAtomically(path, content);
  } catch (cause) {
    signal?.throwIfAborted();
    throw new LedgerError("archive", "IO", `cannot write ${path}; the files written before it are intact`, {
      cause,
      data: { file: path },
    });
  }
}

/** Works like `pathExists`, but throws `IO`. */
function archivePathExists(path: string): boolean {
  try {
    return pathExists(path);
  } catch (cause) {
    throw new LedgerError("archive", "IO", `cannot examine ${path}`, { cause, data: { file: path } });
  }
}

/** Returns the index of the next block to export: one past the newest block that has a file (03 section 2.8.2). */
export function nextBlockToExport(store: LedgerStore, directory: string): bigint {
  if (!archivePathExists(directory)) return 0n;
  for (let index = store.blockCount() - 1n; index >= 0n; index--) {
    if (archivePathExists(join(directory, archiveBlockPath(index)))) return index + 1n;
  }
  return 0n;
}

/**
 * Writes a ledger's blocks to an archive directory: one file per block, plus a merged file whenever a bucket is full.
 * Resumes after the last exported block, so only the remaining blocks are written after an interruption or after the
 * ledger has grown.
 *
 * @returns the number of blocks written.
 * @throws LedgerError area `archive`: `DestinationMismatch` if the directory holds a different chain, `NotAnArchive` if
 * its newest file is corrupt, or `IO` if a file cannot be read or written.
 */
export async function exportArchive(
  store: LedgerStore,
  directory: string,
  options: ExportArchiveOptions = {},
): Promise<number> {
  const { signal } = options;
  const buckets = (options.mergeBuckets ?? DEFAULT_MERGE_BUCKETS).filter((size) => size > 1n);
  let written = 0;
  const next = nextBlockToExport(store, directory);
  if (next > 0n && options.isContinued !== true) await requireSameChain(store, directory, next - 1n);
  for (let index = next; index < store.blockCount(); index++) {
    signal?.throwIfAborted();
    // Write the single-block file last, because a resumed export treats it as the sign that the block is complete.
    for (const size of buckets) {
      if ((index + 1n) % size !== 0n) continue;
      const first = index + 1n - size;
      await writeArchiveFile(
        join(directory, mergedArchivePath(size, first)),
        mergedArchiveParts(store, size, first, signal),
        signal,
      );
    }
    await writeArchiveFile(
      join(directory, archiveBlockPath(index)),
      encodeArchiveBlock(store.blockData(index)),
      signal,
    );
    written += 1;
    options.onProgress?.({ blockIndex: index, blockCount: store.blockCount() });
  }
  return written;
}

async function requireSameChain(store: LedgerStore, directory: string, index: bigint): Promise<void> {
  const path = join(directory, archiveBlockPath(index));
  const { block } = decodeSingle(await readArchiveFile(path), path);
  if (compareBytes(block.id, store.block(index).id) !== 0) {
    throw new LedgerError(
      "archive",
      "DestinationMismatch",
      `${path} contains a block from a different chain`,
      {
        data: { file: path, blockIndex: index },
      },
    );
  }
}
