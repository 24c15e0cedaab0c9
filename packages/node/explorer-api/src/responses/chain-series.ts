import type * as Api from "../api-types.ts";
import type { ExplorerContext } from "../explorer-context.ts";
import { timeAnswer } from "./blocks.ts";

export interface SeriesRange {
  /** The first block of the range. If both `from` and `to` are omitted, the range covers the whole chain. */
  readonly from?: bigint | undefined;
  readonly to?: bigint | undefined;
  readonly points: number;
}

/** Divides the chain into at most `points` spans whose lengths differ by at most one block. */
export function chainSeries(
  context: ExplorerContext,
  { from = 0n, to, points }: SeriesRange,
): Api.ChainSeries {
  const count = context.blockCount();
  const end = to === undefined || to >= count ? count : to + 1n;
  if (from >= end) return { spans: [] };
  const length = end - from;
  const spanCount = length < BigInt(points) ? length : BigInt(points);
  const tokenIds = context.index.feeTokenIds();
  const edges = Array.from({ length: Number(spanCount) + 1 }, (_, i) =>
    sumsBefore(context, from + (BigInt(i) * length) / spanCount, tokenIds),
  );
  return { spans: edges.slice(1).map((after, i) => spanBetween(context, edges[i]!, after)) };
}

/** The cumulative totals for the first `blockCount` blocks. */
interface Sums {
  readonly blockCount: bigint;
  readonly outputs: bigint;
  readonly keyImages: bigint;
  readonly hiddenFees: bigint;
  readonly fees: ReadonlyMap<bigint, bigint>;
}

function sumsBefore(
  { ledger, index }: ExplorerContext,
  blockCount: bigint,
  tokenIds: readonly bigint[],
): Sums {
  const row = blockCount === 0n ? undefined : index.block(blockCount - 1n);
  return {
    blockCount,
    outputs: blockCount === 0n ? 0n : ledger().block(blockCount - 1n).cumulativeTxOutCount,
    keyImages: row?.cumulativeKeyImageCount ?? 0n,
    hiddenFees: row?.cumulativeHiddenFeeCount ?? 0n,
    fees: new Map(tokenIds.map((tokenId) => [tokenId, index.feesWithin(tokenId, blockCount)])),
  };
}

function spanBetween(context: ExplorerContext, before: Sums, after: Sums): Api.ChainSpan {
  const firstBlock = before.blockCount;
  const lastBlock = after.blockCount - 1n;
  const areFeesKnown = context.hasFeeViewKey && before.hiddenFees === after.hiddenFees;
  return {
    firstBlock: `${firstBlock}`,
    lastBlock: `${lastBlock}`,
    // The origin block is unsigned, so it has no time.
    startTime: timeAnswer(context, firstBlock === 0n && lastBlock > 0n ? 1n : firstBlock),
    endTime: timeAnswer(context, lastBlock),
    version: context.ledger().block(lastBlock).version,
    outputCount: `${after.outputs - before.outputs}`,
    keyImageCount: `${after.keyImages - before.keyImages}`,
    fees: areFeesKnown ? feesBetween(before, after) : null,
  };
}

function feesBetween(before: Sums, after: Sums): Api.Amount[] {
  return [...after.fees].flatMap(([tokenId, sum]) => {
    const value = sum - (before.fees.get(tokenId) ?? 0n);
    return value === 0n ? [] : [{ tokenId: `${tokenId}`, value: `${value}` }];
  });
}

/**
 * Returns the first block of each block version. Versions never decrease along the chain, so a binary search finds each
 * of these blocks.
 */
export function blockVersions(context: ExplorerContext): Api.BlockVersions {
  const count = context.blockCount();
  const versionOf = (index: bigint) => context.ledger().block(index).version;
  const versions: Api.BlockVersions["versions"][number][] = [];
  for (let first = 0n; first < count;) {
    const version = versionOf(first);
    versions.push({ version, firstBlock: `${first}`, time: timeAnswer(context, first) });
    let low = first + 1n;
    let high = count;
    while (low < high) {
      const middle = (low + high) / 2n;
      if (versionOf(middle) > version) high = middle;
      else low = middle + 1n;
    }
    first = low;
  }
  return { versions };
}
