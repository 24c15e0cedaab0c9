import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  EmptyMemoBuilder,
  reservedSubaddresses,
  type SignedContingentInput,
  sciKeyImage,
} from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { IdentifiedOrder } from "../payments/outbox.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";
import type { WalletCore } from "../wallet/wallet-core.ts";
import type { SwapTerms } from "./swap-terms.ts";

/** The payment that takes an offer, or a part of it: what it gives comes to the account, less the fee. */
export function acceptanceOrder(
  { account }: WalletCore,
  offer: SignedContingentInput,
  { gives, wants, partial }: SwapTerms,
  fill = partial?.maxFill,
): IdentifiedOrder {
  const reserved = reservedSubaddresses(account);
  const { tokenId } = gives;
  const change = partial && { value: partial.maxFill - fill!, tokenId };
  const detail = `${gives.value} ${tokenId}`;
  return {
    id: `swap ${bytesToHex(sciKeyImage(offer))} ${gives.value}`,
    terms: { purpose: "swap", tokenId: wants.tokenId, amount: wants.value, recipients: [], detail },
    order: (keys) => ({
      ...{ tokenId: wants.tokenId, outlay: wants.value, recipients: [], keys },
      taken: { offer, change, tokenId },
      isChoosable: (output) => !isInRing(output, offer),
      // No memo can speak of two tokens.
      memoBuilder: () => new EmptyMemoBuilder(),
      addOutputs: (builder, fee) => {
        const received = { value: gives.value - fee, tokenId };
        if (received.value < 0n) {
          throw new SdkError("InsufficientFunds", "the offer gives less than the fee of taking it");
        }
        const txPrivateKey = keys.of(reserved.changeSubaddress, received);
        return [builder.addChangeOutput(received, reserved, { txPrivateKey })];
      },
    }),
  };
}

/** What the offer's ring hides among cannot be spent beside it. */
function isInRing({ globalIndex }: WalletTxOut, offer: SignedContingentInput): boolean {
  return offer.txOutGlobalIndices.includes(globalIndex);
}

/** What to tell in place of `InsufficientFunds` where the account has the money, and the offer's ring keeps it from being spent. */
export function shortByRing(
  error: unknown,
  { source }: WalletCore,
  offer: SignedContingentInput,
  { wants }: SwapTerms,
): SdkError | undefined {
  if (!(error instanceof SdkError && error.code === "InsufficientFunds")) return undefined;
  const suffice = (outputs: readonly WalletTxOut[]) =>
    outputs.reduce((sum, { amount }) => sum + amount.value, 0n) >= wants.value;
  const all = source.outputs.spendable(wants.tokenId);
  if (!suffice(all) || suffice(all.filter((output) => !isInRing(output, offer)))) return undefined;
  return new SdkError(
    "InsufficientFunds",
    "what could pay for this offer is in the offer's ring and cannot be spent beside it; first pay the amount to yourself, or ask for a new offer",
    { cause: error, data: error.data },
  );
}
