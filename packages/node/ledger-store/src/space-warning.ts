import { statfsSync } from "node:fs";
import type { LedgerStore } from "./ledger-store.ts";

/**
 * The disk space for a block with one payment, by format version. Version 1 stores the attestation evidence of SGX hardware
 * with each block. The figure for version 2 includes the temporary files of deferred indexes.
 */
const TYPICAL_BLOCK_BYTES = { 1: 23_000, 2: 4_000 };
/** The number of blocks from which a download is checked, and from which a ledger's own average is representative. */
const MANY_BLOCKS = 1_000;

/** Returns a warning if the ledger's disk is unlikely to hold `targetBlockCount` blocks. */
export function findSpaceWarning(store: LedgerStore, targetBlockCount: bigint): string | undefined {
  const stored = Number(store.deferred.storedCount());
  const missing = Number(targetBlockCount) - stored;
  if (missing < MANY_BLOCKS) return undefined;
  const needed =
    missing *
    Math.max(TYPICAL_BLOCK_BYTES[store.formatVersion], stored < MANY_BLOCKS ? 0 : store.fileSize() / stored);
  const { bavail, bsize } = statfsSync(store.absoluteFolder);
  const free = bavail * bsize;
  if (free >= needed) return undefined;
  return `the remaining ${missing} blocks need about ${formatSize(needed)}, but the disk that holds ${store.folder} has only ${formatSize(free)} free; free some space, or move the ledger to a larger disk`;
}

function formatSize(bytes: number): string {
  return bytes < 1e9 ? `${Math.round(bytes / 1e6)} MB` : `${(bytes / 1e9).toFixed(1)} GB`;
}
