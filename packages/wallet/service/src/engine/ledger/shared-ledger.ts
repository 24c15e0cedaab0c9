import { LruMap } from "@mobilecoin-ts/runtime";
import { type LedgerAccess, type ScannedBlock, SdkError } from "@mobilecoin-ts/sdk";
import type { ChainGuard } from "./chain-guard.ts";

/**
 * The number of blocks to cache, which covers the blocks that idle accounts scan again after a crash. Requests for longer
 * ranges bypass the cache, because they come from an account that is catching up.
 */
const CACHED_BLOCKS = 256;

/**
 * Wraps a ledger so that each recent block is fetched once, however many accounts scan it.
 *
 * @param guard The guard that must approve the ledger before its size is reported. Every scan starts with that call.
 */
export function sharedLedger(ledger: LedgerAccess, guard?: ChainGuard): LedgerAccess {
  const cache = new LruMap<Promise<ScannedBlock>>(CACHED_BLOCKS);
  const read = (index: bigint): Promise<ScannedBlock> => {
    const name = String(index);
    const known = cache.get(name);
    if (known !== undefined) return known;
    const block = readBlock(ledger, index);
    cache.set(name, block);
    // Evict a failed read so that the next caller retries it.
    block.catch(() => {
      cache.take(name);
    });
    return block;
  };
  async function* blocks(from: bigint, to: bigint): AsyncGenerator<ScannedBlock> {
    if (to - from > CACHED_BLOCKS) yield* ledger.blocks(from, to);
    else for (let index = from; index < to; index++) yield read(index);
  }
  return new Proxy(ledger, {
    get(target, name) {
      if (name === "blocks") return blocks;
      if (name === "heights" && guard !== undefined) return () => guard.readHeights();
      const value: unknown = Reflect.get(target, name, target);
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
}

/** Returns one block. @throws SdkError `NodeUnavailable` if the ledger does not have it yet. */
export async function readBlock(ledger: LedgerAccess, index: bigint): Promise<ScannedBlock> {
  for await (const block of ledger.blocks(index, index + 1n)) return block;
  throw nodeIsBehind();
}

/** Returns the error to throw if the queried node does not yet have a block that another node has reported. */
export function nodeIsBehind(): SdkError {
  return new SdkError("NodeUnavailable", "the node does not have the requested block yet; retry shortly", {
    retryable: true,
  });
}
