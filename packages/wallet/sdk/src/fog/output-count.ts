/**
 * Fog ledger reports the output count from which mixins are drawn. An inflated count would place the mixins beyond the
 * ledger, and a deflated one would replace them or show whether the input is recent. The count must therefore agree
 * with a node's block headers. Outputs that the headers do not cover are used only if an input needs them (`fetchRings`).
 *
 * The lower bound is the exact count at the last block that both servers have. Fog ledger must also be at most 10
 * blocks behind the node, and have every block that the wallet has synced. The upper bound is the node's latest count,
 * plus 64 outputs for each block that the node lacks, up to 1,024. Outside those bounds, the wallet retries with other
 * nodes for about three seconds, and then throws `FogUnavailable` without requesting a ring.
 *
 * Within the bounds, an inflated count can expose most mixins in the newest group if an input is in a block that the
 * node lacks. A low count makes the wallet wait if a ring or an offer needs a later output, which shows that it is
 * recent.
 *
 * Headers are not attested, so the check does not bind an operator that controls a listed node or the gateway. It is
 * skipped if the node or its proxy does not allow `GetBlocks`, until some count or proof has failed a check.
 */
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { LedgerHeights } from "../scan/scanned-block.ts";

/** Fog ledger can be ahead of a node. Each of the first blocks that the node lacks allows this many more outputs. */
const LEAD_OUTPUTS_PER_BLOCK = 64n;
const MAX_LEAD_BLOCKS = 16n;

/**
 * Returns whether a node's headers support the output count that Fog ledger reports.
 *
 * @param sizes The ledger's size after each of several consecutive blocks. The result is false unless they reach the
 * last block that both servers have.
 */
export function isCountSupported(
  fog: LedgerHeights,
  nodeBlockCount: BlockCount,
  sizes: readonly LedgerHeights[],
): boolean {
  const shared = sizes.filter(({ blockCount }) => blockCount <= fog.blockCount).at(-1);
  const latest = sizes.at(-1);
  if (shared === undefined || latest === undefined) return false;
  const lead = fog.blockCount - shared.blockCount;
  if (lead > 0n && shared.blockCount < nodeBlockCount) return false;
  if (fog.txOutCount < shared.txOutCount) return false;
  // An honest server can count the outputs of blocks whose key images it has not loaded yet.
  const leadOutputs = LEAD_OUTPUTS_PER_BLOCK * (lead < MAX_LEAD_BLOCKS ? lead : MAX_LEAD_BLOCKS);
  return fog.txOutCount <= latest.txOutCount + leadOutputs;
}
