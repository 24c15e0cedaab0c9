/** Counts the contents of the maps from cumulative output counts, so that no table is scanned. */
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { RECENT_DAYS } from "./capacities.ts";

/**
 * Returns the number of view records once ingest has scanned a chain of `outputs` outputs. Without `blocks`, it can miss
 * the first block of a key.
 *
 * @throws RecoveryError; BlockProviderError
 */
export async function countRecords(
  database: Pick<RecoveryDatabase, "ingressKeyRecords" | "blockFacts">,
  outputs: number,
  blocks?: BlockProvider,
): Promise<number> {
  const countBefore = async (index: bigint): Promise<number> => {
    if (index === 0n) return 0;
    const count = blocks && (await countThrough(blocks, index - 1n));
    if (count !== undefined) return Number(count);
    const facts = (await database.blockFacts(index - 1n)) ?? (await database.blockFacts(index));
    return Number(facts?.cumulativeTxoCount ?? outputs);
  };

  let records = 0;
  for (const key of await database.ingressKeyRecords({ includeLost: true, includeRetired: true })) {
    const start = await countBefore(key.startBlock);
    const scanned = key.lastScannedBlock === undefined ? start : await countBefore(key.lastScannedBlock + 1n);
    let promised = 0;
    if (!key.lost) promised = key.retired ? await countBefore(key.publicKeyExpiry) : outputs;
    records += Math.max(start, scanned, promised) - start;
  }
  return records;
}

/** Returns the number of outputs in the last `RECENT_DAYS`. A block without a time counts as old. @throws BlockProviderError */
export async function countRecentOutputs(blocks: BlockProvider, nowMs: number): Promise<number> {
  const since = nowMs / 1000 - RECENT_DAYS * 86_400;
  const { index, cumulativeTxOutCount } = await blocks.latestBlock();
  let old = 0n;
  let recent = index + 1n;
  while (recent - old > 1n) {
    const middle = (old + recent) / 2n;
    const { code, timestamp } = await blocks.timestamp(middle);
    if (code === TimestampResultCode.TimestampFound && timestamp >= since) recent = middle;
    else old = middle;
  }
  return Number(cumulativeTxOutCount - ((await countThrough(blocks, old)) ?? cumulativeTxOutCount));
}

async function countThrough(blocks: BlockProvider, index: bigint): Promise<bigint | undefined> {
  return (await blocks.blocks([index])).blocks[0]?.block.cumulativeTxOutCount;
}
