import {
  type Amount,
  GiftCodeCancellationMemoBuilder,
  GiftCodeFundingMemoBuilder,
  GiftCodeSenderMemoBuilder,
  reservedSubaddresses,
} from "@mobilecoin-ts/transaction";
import type { IdentifiedOrder } from "../payments/outbox.ts";
import type { GiftOutput } from "../payments/payment-input.ts";
import { takingOrder } from "../payments/taking-order.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";

/** Puts an amount aside for whoever will have the code. */
export function fundingOrder(
  account: AccountKeys,
  amount: Amount,
  { id, note }: { readonly id: string; readonly note: string },
): IdentifiedOrder {
  const { value, tokenId } = amount;
  const reserved = reservedSubaddresses(account);
  return {
    id,
    terms: { purpose: "fundGift", tokenId, amount: value, recipients: [], detail: note },
    order: (keys) => ({
      ...{ tokenId, outlay: value, recipients: [], keys },
      memoBuilder: () => new GiftCodeFundingMemoBuilder(note),
      addOutputs: (builder) => {
        const txPrivateKey = keys.of(reserved.giftCodeSubaddress, amount);
        return [builder.addGiftCodeOutput(amount, reserved, { txPrivateKey })];
      },
    }),
  };
}

/** Takes a gift: what it is worth, less the fee, becomes the account's change. */
export function claimOrder(gift: GiftOutput, note: string): IdentifiedOrder {
  return takingOrder("claimGift", gift, () => new GiftCodeSenderMemoBuilder(note));
}

/** Takes a gift back that the account made. */
export function cancellationOrder(gift: WalletTxOut): IdentifiedOrder {
  return takingOrder("cancelGift", gift, () => new GiftCodeCancellationMemoBuilder(gift.globalIndex));
}
