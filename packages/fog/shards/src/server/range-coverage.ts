import { Code, ConnectError } from "@connectrpc/connect";
import type { BlockRange } from "@mobilecoin-ts/fog";
import { ALL_BLOCKS } from "../shard-blocks.ts";
import type { Replica } from "./replica.ts";

/** The number of blocks by which stores that are still receiving blocks may lag behind the router's ledger. */
export const MAX_LAG = 100n;

/** A store's block range and height, as it last reported them. */
export type StoreProgress = Pick<Replica, "blocks" | "blockCount">;

/**
 * Returns whether the stores that responded to a query make the store for `missing` unnecessary. That is the case if
 * their ranges are contiguous from block 0, and either include `missing` or extend beyond the blocks loaded so far.
 *
 * This only decides between a response and an error. The enclave computes the height from the replies that it receives.
 */
export function isCovered(responders: readonly StoreProgress[], missing: BlockRange = ALL_BLOCKS): boolean {
  let end = 0n;
  let height = 0n;
  for (const store of inBlockOrder(responders)) {
    if (store.startBlock > end) break;
    if (store.endBlock < end || (store.endBlock === end && store.blockCount <= height)) continue;
    end = store.endBlock;
    height = store.blockCount;
  }
  // A height of 0 may mean that the store does not report its height.
  return missing.endBlock <= end || (height > 0n && height < end);
}

/** Returns the height up to which stores have loaded every block, and the end of the last range that this involves. */
export function measureCoverage(responders: readonly StoreProgress[]): {
  readonly height: bigint;
  readonly end: bigint;
} {
  let end = 0n;
  let height = 0n;
  for (const store of inBlockOrder(responders)) {
    if (store.startBlock > height) break;
    if (store.endBlock > end) end = store.endBlock;
    if (store.blockCount > height) height = store.blockCount;
  }
  return { height, end };
}

/**
 * Returns whether the stores that responded are following the ledger. They may lag slightly if one of them is going to
 * load the next block, and not at all otherwise. Stores that do not report their progress cannot be checked.
 */
export function isFollowing(responders: readonly StoreProgress[], ledgerHeight: bigint): boolean {
  if (responders.some(({ blocks, blockCount }) => blocks === undefined || blockCount === 0n)) return true;
  const { height, end } = measureCoverage(responders);
  return ledgerHeight <= height + (height < end ? MAX_LAG : 0n);
}

/** Checks that the stores that responded to a query are following the ledger. @throws ConnectError UNAVAILABLE */
export function checkHeight(responders: readonly StoreProgress[], ledgerHeight: bigint): void {
  if (isFollowing(responders, ledgerHeight)) return;
  const { height } = measureCoverage(responders);
  throw new ConnectError(
    `the stores have loaded only the first ${height} of ${ledgerHeight} blocks; retry later`,
    Code.Unavailable,
  );
}

/** Returns the range and height of each store whose range is known, sorted by start block. */
function inBlockOrder(stores: readonly StoreProgress[]): (BlockRange & { readonly blockCount: bigint })[] {
  return stores
    .flatMap(({ blocks, blockCount }) => (blocks === undefined ? [] : [{ ...blocks, blockCount }]))
    .toSorted((a, b) => Number(a.startBlock - b.startBlock));
}
