import type * as Api from "../api-types.ts";
import type { ExplorerContext } from "../explorer-context.ts";
import type { KnownNode } from "../network/known-node.ts";
import { blockSummary } from "./blocks.ts";

/** Returns the chain's size and how up to date the explorer is. */
export async function statusAnswer(context: ExplorerContext): Promise<Api.Status> {
  const nodes = await context.nodes.all();
  const { ledger, index, sources, chainId } = context;
  const blockCount = context.blockCount();
  const last = blockCount === 0n ? undefined : blockCount - 1n;
  return {
    chainId: chainId ?? null,
    blockCount: `${blockCount}`,
    lastBlock: last === undefined ? null : blockSummary(context, last),
    outputCount: `${last === undefined ? 0n : ledger().block(last).cumulativeTxOutCount}`,
    keyImageCount: `${last === undefined ? 0n : index.block(last).cumulativeKeyImageCount}`,
    freshness: freshnessOf(ledger().blockCount(), blockCount, nodes),
    sources: sources.map((source) => ({
      source: source.name,
      lastBlockIndex: source.lastBlock()?.toString() ?? null,
    })),
  };
}

/** Converts Unix milliseconds to a decimal string of Unix seconds. */
export function secondsOf(moment: number | undefined): Api.Seconds | null {
  return moment === undefined ? null : `${Math.floor(moment / 1_000)}`;
}

/**
 * The number of blocks by which the explorer can lag without being reported as behind. Some lag is normal, because
 * nodes report a new block before it reaches the explorer.
 */
const USUAL_LEAD = 1n;

function freshnessOf(inLedger: bigint, inIndex: bigint, nodes: readonly KnownNode[]): Api.Freshness {
  const { blockCount: inNetwork, heardAt } = nodes.reduce<Pick<KnownNode, "blockCount" | "heardAt">>(
    (most, node) => ((node.blockCount ?? -1n) > (most.blockCount ?? -1n) ? node : most),
    {},
  );
  const isBehind = inNetwork !== undefined && inNetwork > inLedger + USUAL_LEAD;
  const isIndexing = inLedger > inIndex + USUAL_LEAD;
  return {
    state: isBehind ? "behind" : isIndexing ? "indexing" : "current",
    ledgerBlockCount: `${inLedger}`,
    networkBlockCount: inNetwork?.toString() ?? null,
    heardAt: secondsOf(heardAt),
  };
}
