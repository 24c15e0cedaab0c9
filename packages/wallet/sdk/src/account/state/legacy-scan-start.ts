import type { StoredState } from "./stored-state.ts";

/**
 * Returns the block at which a state's scan started. Release 0.2 did not store this value, so it is inferred for
 * that release's states. The first rule that applies is used:
 *
 * - If the scan included block 0, the result is 0.
 * - If `firstBlock` is nonzero, the result is `firstBlock`.
 * - Otherwise, the result is the earliest block that the state is known to include.
 */
export function findScanStart(state: StoredState, firstBlock: bigint): bigint {
  if (state.firstBlock !== undefined) return state.firstBlock;
  if (state.firstPublicKey.length > 0) return 0n;
  if (firstBlock > 0n) return firstBlock;
  let first: bigint = state.blockCount;
  for (const { blockIndex } of [...state.outputs, ...state.unverified.map(({ found }) => found)]) {
    if (blockIndex < first) first = blockIndex;
  }
  return first;
}
