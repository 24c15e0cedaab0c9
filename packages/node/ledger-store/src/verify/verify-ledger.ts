import type { BlockData, ChainSummary, VerifyChainOptions } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "../ledger-store.ts";
import { StoredChain } from "./stored-chain.ts";

/** Yields the blocks of a ledger in order. */
export function* blocksOf(
  store: LedgerStore,
  from = 0n,
  to: bigint = store.blockCount(),
): Generator<BlockData> {
  for (let index = from; index < to; index++) yield store.blockData(index);
}

/** The number of blocks to verify before yielding to the event loop. */
const BLOCKS_PER_YIELD = 16n;

/**
 * Verifies a whole ledger. Checks the chain block by block, and that the derived data is consistent with it: key
 * images, outputs by key, hash and index, counts, and every Merkle tree node. Blocks that another process appends
 * during verification are included.
 *
 * This function is single-threaded. Use `verifyLedgerFolder` to verify on multiple threads.
 *
 * @throws LedgerError area `chain` for the first invalid block, or `Corrupt` (area `store`).
 */
export async function verifyLedger(
  store: LedgerStore,
  options: VerifyChainOptions = {},
): Promise<ChainSummary> {
  const chain = new StoredChain(store);
  await verifyToEnd(store, chain, options);
  return chain.summary;
}

/** Verifies the remaining blocks of `chain`, and then its final state. */
export async function verifyToEnd(
  store: LedgerStore,
  chain: StoredChain,
  { signal, onProgress }: VerifyChainOptions,
): Promise<void> {
  do {
    while (chain.next < store.blockCount()) {
      signal?.throwIfAborted();
      chain.verifyNext();
      onProgress?.(chain.summary);
      if (chain.next % BLOCKS_PER_YIELD === 0n) await new Promise(setImmediate);
    }
    // Newly appended blocks only become visible in the next event loop iteration.
    await new Promise(setImmediate);
  } while (chain.next < store.blockCount());
  // There is no `await` between the count comparison and this call, so both see the same snapshot.
  chain.verifyEnd();
}
