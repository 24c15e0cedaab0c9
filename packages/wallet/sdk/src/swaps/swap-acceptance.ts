import { bytesToHex } from "@mobilecoin-ts/crypto";
import { EmptyMemoBuilder, type SignedContingentInput, sciKeyImage } from "@mobilecoin-ts/transaction";
import type { WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import { SdkError } from "../error.ts";
import type { PaymentContext } from "../payments/context.ts";
import { requiredOutputsOf, sumOf } from "../payments/plan/inputs.ts";
import type { Intent } from "../payments/plan/intent.ts";
import { deriveLegacySwapId } from "./legacy-swaps.ts";
import type { SwapTerms } from "./swap-terms.ts";

/** Returns an intent that accepts all or part of an offer. The account receives the offered amount minus the fee. */
export function acceptanceIntent(
  offer: SignedContingentInput,
  { gives, wants, partial }: SwapTerms,
  fill: bigint | undefined,
): Intent {
  const { tokenId } = gives;
  const change = partial && { value: partial.maxFill - (fill ?? partial.maxFill), tokenId };
  const detail = `${gives.value} ${tokenId}`;
  return {
    // The id includes a required output's public key, because a maker can offer the same output several times with
    // different payees.
    id: `${deriveLegacySwapId(offer, gives.value)} ${bytesToHex(requiredOutputsOf(offer)[0]?.publicKey ?? new Uint8Array(0))}`,
    keyImage: sciKeyImage(offer),
    terms: { purpose: "swap", tokenId: wants.tokenId, amount: wants.value, recipients: [], detail },
    taken: { offer, change, tokenId },
    isSelectable: (output) => !isInRing(output, offer),
    // Use empty memos, because no memo type can describe a payment that involves two tokens.
    memoBuilder: () => new EmptyMemoBuilder(),
  };
}

/**
 * Returns whether an output is a member of the offer's ring. A transaction that accepts the offer cannot spend such an
 * output.
 */
function isInRing({ globalIndex }: Pick<WalletTxOut, "globalIndex">, offer: SignedContingentInput): boolean {
  return offer.txOutGlobalIndices.includes(globalIndex);
}

/**
 * Returns a more specific `InsufficientFunds` error for funds that are blocked by an offer's ring. This happens if the
 * account has enough funds, but needs outputs that are ring members in the offer. Returns undefined in any other case.
 */
export function shortByRing(
  error: unknown,
  { source }: PaymentContext,
  offer: SignedContingentInput,
  { wants }: SwapTerms,
): SdkError | undefined {
  if (!(error instanceof SdkError && error.code === "InsufficientFunds")) return undefined;
  const coversAmount = (outputs: readonly WalletTxOut[]) => sumOf(outputs) >= wants.value;
  const all = source.outputs.spendable(wants.tokenId);
  if (!coversAmount(all) || coversAmount(all.filter((output) => !isInRing(output, offer)))) return undefined;
  return new SdkError(
    "InsufficientFunds",
    "the outputs that could pay for this offer are in the offer's ring, so the swap cannot spend them; first pay the amount to yourself, or ask for a new offer",
    { cause: error, data: error.data },
  );
}
