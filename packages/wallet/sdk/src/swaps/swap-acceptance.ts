import { bytesToHex } from "@mobilecoin-ts/crypto";
import { EmptyMemoBuilder, type SignedContingentInput, sciKeyImage } from "@mobilecoin-ts/transaction";
import { encodeDetail } from "../payments/model/detail.ts";
import { idOfSpending } from "../payments/model/payment-ids.ts";
import { requiredOutputsOf } from "../payments/plan/inputs.ts";
import type { Intent } from "../payments/plan/intent.ts";
import type { SwapTerms } from "./swap-terms.ts";

/**
 * Returns the start of an acceptance's payment id. The ledger also has acceptances whose locks derive from this short id
 * alone, so it never changes.
 */
export function deriveShortSwapId(offer: SignedContingentInput, received: bigint): string {
  return `${idOfSpending("swap", sciKeyImage(offer))} ${received}`;
}

/**
 * Returns an intent that accepts all or part of an offer. The account receives the offered amount minus the fee. It
 * spends only the requested token, so it never selects the offered output, even if the offer is its own.
 */
export function acceptanceIntent(
  offer: SignedContingentInput,
  { gives, wants, partial }: SwapTerms,
  fill: bigint | undefined,
): Intent {
  const { tokenId } = gives;
  const change = partial && { value: partial.maxFill - (fill ?? partial.maxFill), tokenId };
  const detail = encodeDetail({ received: gives });
  return {
    // The id includes a required output's public key, because a maker can offer the same output several times with
    // different payees.
    id: `${deriveShortSwapId(offer, gives.value)} ${bytesToHex(requiredOutputsOf(offer)[0]?.publicKey ?? new Uint8Array(0))}`,
    keyImage: sciKeyImage(offer),
    terms: { purpose: "swap", tokenId: wants.tokenId, amount: wants.value, recipients: [], detail },
    taken: { offer, change, tokenId },
    // Use empty memos, because no memo type can describe a payment that involves two tokens.
    memoBuilder: () => new EmptyMemoBuilder(),
  };
}
