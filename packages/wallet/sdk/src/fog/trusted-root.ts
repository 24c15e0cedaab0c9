/**
 * Selects the block header against which Fog ledger's proofs are checked (ADR 0024). A header's root covers the outputs
 * before its block, so their number comes from the previous header. The choice never depends on a payment's inputs.
 *
 * These cases remain exposed:
 *
 * - No header covers the newest block, which can be old on an idle network, or the blocks that arrive after the headers
 *   were read. Fog can give those outputs invalid keys and count the replacements, to test whether an input is in the
 *   newest group.
 * - A proof for an uncovered output does not show that it exists, so Fog can append an invented gift, reserve or offer
 *   input.
 * - Headers are unsigned, so an operator that controls a listed node or the wallet's gateway can confirm a false root.
 *   A connection therefore prefers nodes outside Fog ledger's domain, unless they fail, are slow or contradict Fog's
 *   count.
 * - There is no root if the connection has no headers, or if the node has only its origin block or a test ledger's
 *   generated blocks.
 *
 * The wallet cannot detect an altered mixin in these cases, so it never reacts to an altered input either. It signs
 * with the keys and amount that it already knows, and consensus returns `InvalidTxOutMembershipProof` whichever member
 * was altered. An uncovered gift is the exception: its amount comes from the response, so inspecting or claiming it
 * fails early only if the gift itself was altered.
 */
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { NetworkState } from "../network/ledger-access.ts";
import type { LedgerHeights } from "../scan/scanned-block.ts";

/**
 * Returns whether there are enough headers to select a root. Fog influences which headers are requested, so it could
 * otherwise disable the check by claiming a height at which the node returns only one.
 */
export function hasEnoughHeaders(nodeBlockCount: BlockCount, sizes: readonly LedgerHeights[]): boolean {
  return sizes.length > 1 || nodeBlockCount === 1n;
}

/**
 * Returns the newest root that covers at most `txOutCount` outputs, or undefined if no header has one. Fog's block count
 * is ignored, because Fog could claim to lag in blocks and still serve the latest outputs.
 *
 * @param sizes The ledger's size after each of several consecutive blocks.
 */
export function selectTrustedRoot(
  txOutCount: bigint,
  sizes: readonly LedgerHeights[],
): NetworkState["trustedRoot"] {
  for (let i = sizes.length - 1; i > 0; i--) {
    const { rootElement } = sizes[i]!;
    const covered = sizes[i - 1]!.txOutCount;
    // The generated blocks with which a test network starts have zeros in place of a root.
    if (rootElement === undefined || rootElement.hash.every((byte) => byte === 0)) continue;
    if (covered <= txOutCount) return { ...rootElement, txOutCount: covered };
  }
  return undefined;
}
