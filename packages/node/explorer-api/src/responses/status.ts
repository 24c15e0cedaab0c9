import type * as Api from "../api-types.ts";
import type { ExplorerContext } from "../explorer-context.ts";
import type { LedgerReader } from "../index/ledger-reader.ts";
import type { KnownNode } from "../network/known-node.ts";
import { blockSummary } from "./blocks.ts";

/** Returns the chain's size and how up to date the explorer is. */
export async function statusAnswer(context: ExplorerContext): Promise<Api.Status> {
  const nodes = await context.nodes.all();
  const { ledger, index, sources, chainId } = context;
  const blockCount = context.blockCount();
  const { progress } = context.indexing;
  const last = blockCount === 0n ? undefined : blockCount - 1n;
  return {
    chainId: chainId ?? null,
    blockCount: `${blockCount}`,
    lastBlock: last === undefined ? null : blockSummary(context, last),
    outputCount: `${last === undefined ? 0n : ledger().block(last).cumulativeTxOutCount}`,
    keyImageCount: `${last === undefined ? 0n : index.block(last).cumulativeKeyImageCount}`,
    freshness: {
      ...freshnessOf(ledger(), blockCount, nodes),
      ...(progress && {
        indexing: {
          blocksPerSecond: Math.round(progress.blocksPerSecond),
          remainingSeconds: progress.remainingSeconds ?? null,
        },
      }),
    },
    sources: sources.map((source) => ({
      source: source.name,
      lastBlockIndex: source.lastBlock()?.toString() ?? null,
    })),
  };
}

/** Converts Unix milliseconds to a decimal string of Unix seconds. */
export function secondsOf(timeMs: number | undefined): Api.Seconds | null {
  return timeMs === undefined ? null : `${Math.floor(timeMs / 1_000)}`;
}

/**
 * The number of blocks by which the explorer can lag without being reported as behind. Some lag is normal, because
 * nodes report a new block before it reaches the explorer.
 */
const MAX_NORMAL_LAG = 1n;

function freshnessOf(ledger: LedgerReader, inIndex: bigint, nodes: readonly KnownNode[]): Api.Freshness {
  const { blockCount: inNetwork, heardAt } = nodes.reduce<Pick<KnownNode, "blockCount" | "heardAt">>(
    (highest, node) => ((node.blockCount ?? -1n) > (highest.blockCount ?? -1n) ? node : highest),
    {},
  );
  const inLedger = ledger.blockCount();
  const isSyncUnfinished = (ledger.deferred?.count() ?? 0n) > 0n;
  const isBehind = isSyncUnfinished || (inNetwork !== undefined && inNetwork > inLedger + MAX_NORMAL_LAG);
  const isIndexing = inLedger > inIndex + MAX_NORMAL_LAG;
  return {
    state: isBehind ? "behind" : isIndexing ? "indexing" : "current",
    ledgerBlockCount: `${inLedger}`,
    networkBlockCount: inNetwork?.toString() ?? null,
    heardAt: secondsOf(heardAt),
  };
}
