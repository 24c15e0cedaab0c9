/**
 * Fog ledger reports the output count from which mixins are drawn. An inflated count would place the mixins beyond the
 * ledger, and a deflated one would replace them or show whether the input is recent. The count must therefore agree
 * with a node's block headers. Outputs that the headers do not cover are used only if an input needs them (`fetchRings`).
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
