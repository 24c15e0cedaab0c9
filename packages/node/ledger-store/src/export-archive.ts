import { basename, dirname, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { compareBytes } from "@mobilecoin-ts/crypto";
import {
  archiveBlockPath,
  DEFAULT_MERGE_BUCKETS,
  encodeArchiveBlock,
  LedgerError,
  mergedArchivePath,
} from "@mobilecoin-ts/ledger";
import { pathExists, writeFileAtomically, writeFilesAtomically } from "@mobilecoin-ts/runtime/files";
import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";
import type { LedgerStore } from "./ledger-store.ts";
import { mergedArchiveParts } from "./merged-archive.ts";
import { decodeSingle, readArchiveFile } from "./read-archive-files.ts";

/** The most block files that share a directory's flush. A batch never crosses a multiple of it, and so stays in one directory. */
const BATCH_BLOCKS = 64n;
/** A batch also ends at this size, which bounds the export's memory. */
const BATCH_BYTES = 16 * 1024 * 1024;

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

/** Waits for a write. Throws `IO` on failure, or the signal's reason if it has been aborted. */
async function awaitWrite(
  path: string,
  write: Promise<void>,
  signal: AbortSignal | undefined,
): Promise<void> {
  try {
    await write;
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
  const next = nextBlockToExport(store, directory);
  const isResumed = next > 0n && options.isContinued !== true;
  if (isResumed) await requireSameChain(store, directory, next - 1n);

  let written = 0;
  // A power failure can leave gaps in the last batch.
  for (let index = isResumed ? next - 1n - ((next - 1n) % BATCH_BLOCKS) : next; index < store.blockCount();) {
    const batchDirectory = dirname(join(directory, archiveBlockPath(index)));
    const batch = new Map<string, Uint8Array>();
    let bytes = 0;
    signal?.throwIfAborted();
    do {
      const path = join(directory, archiveBlockPath(index));
      if (index >= next || !archivePathExists(path)) {
        // The block's own file comes last, because a resumed export treats it as the sign that the block is complete.
        await writeMergedFiles(store, directory, buckets, index, signal);
        await setImmediate();
        const content = encodeArchiveBlock(store.blockData(index));
        batch.set(basename(path), content);
        bytes += content.length;
        options.onProgress?.({ blockIndex: index, blockCount: store.blockCount() });
      }
      index++;
    } while (
      index < store.blockCount() &&
      index % BATCH_BLOCKS !== 0n &&
      bytes < BATCH_BYTES &&
      !signal?.aborted
    );
    if (batch.size === 0) continue;

    await awaitWrite(batchDirectory, writeFilesAtomically(batchDirectory, batch), signal);
    written += batch.size;
  }
  return written;
}

/** Writes the merged files that end with a block. */
async function writeMergedFiles(
  store: LedgerStore,
  directory: string,
  buckets: readonly bigint[],
  index: BlockIndex,
  signal: AbortSignal | undefined,
): Promise<void> {
  for (const size of buckets.filter((one) => (index + 1n) % one === 0n)) {
    const first = index + 1n - size;
    const path = join(directory, mergedArchivePath(size, first));
    await awaitWrite(path, writeFileAtomically(path, mergedArchiveParts(store, size, first, signal)), signal);
  }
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
