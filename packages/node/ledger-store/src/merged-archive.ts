import { setImmediate } from "node:timers/promises";
import { encodeArchiveBlocks } from "@mobilecoin-ts/ledger";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { LedgerStore } from "./ledger-store.ts";

/**
 * Yields the merged archive file for `size` blocks starting at `first`, one block at a time, so that memory use does not
 * depend on the file's size. Blocks can be encoded separately because concatenating protobuf messages merges them. The
 * event loop runs between blocks, so that the publishing process stays responsive.
 *
 * @throws LedgerError `NotFound` if any of the blocks is missing from the ledger.
 */
export async function* mergedArchiveParts(
  store: LedgerStore,
  size: bigint,
  first: BlockIndex,
  signal?: AbortSignal,
): AsyncGenerator<Uint8Array> {
  for (let index = first; index < first + size; index++) {
    signal?.throwIfAborted();
    yield encodeArchiveBlocks([store.blockData(index)]);
    await setImmediate();
  }
}

/**
 * Returns a whole merged archive file, which can take hundreds of megabytes. Prefer `mergedArchiveParts`.
 *
 * @throws LedgerError `NotFound` if any of the blocks is missing from the ledger.
 */
export async function mergedArchiveOf(
  store: LedgerStore,
  size: bigint,
  first: BlockIndex,
): Promise<Uint8Array> {
  return Buffer.concat(await Array.fromAsync(mergedArchiveParts(store, size, first)));
}
