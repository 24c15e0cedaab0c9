/** The spends that take or cancel a gift or an offer. Each pays its fee from the funds that the account receives. */
import type { SwapOffer } from "@mobilecoin-ts/sdk";
import type { Amount } from "@mobilecoin-ts/sdk/worker";
import type { OpenAccount } from "../../session/session.ts";
import { sendTracked } from "./journaled.ts";
import { quoteFee, type Spend } from "./spend-review.ts";

type Account = Pick<OpenAccount, "wallet" | "payments">;

/** Returns the spend that claims or cancels a gift. */
export function giftSpend(
  account: Account,
  purpose: "claimGift" | "cancelGift",
  { code, value, tokenId }: Amount & { readonly code: string },
): Spend {
  const { gifts } = account.wallet;
  return {
    action: purpose,
    quote: () => quoteFee(account.wallet, tokenId),
    send: (maxFee) =>
      sendTracked(account, {
        terms: { purpose, tokenId, amount: value },
        send: () =>
          purpose === "claimGift" ? gifts.claim(code, { maxFee }) : gifts.cancel(code, { maxFee }),
      }),
  };
}

/** Returns the spend that accepts an offer. `terms` must be the terms for `fill`. */
export function swapSpend(account: Account, { bytes, terms }: SwapOffer, fill?: bigint): Spend {
  const { gives, wants } = terms;
  return {
    action: "takeOffer",
    outflow: wants,
    quote: () => quoteFee(account.wallet, gives.tokenId),
    send: (maxFee) =>
      sendTracked(account, {
        terms: { purpose: "swap", tokenId: wants.tokenId, amount: wants.value },
        send: () => account.wallet.swaps.accept(bytes, fill === undefined ? { maxFee } : { fill, maxFee }),
      }),
  };
}

/** Returns the spend that cancels one of the account's offers. */
export function cancelOfferSpend(account: Account, { bytes, terms }: SwapOffer): Spend {
  const { tokenId } = terms.gives;
  return {
    action: "cancelOffer",
    quote: () => quoteFee(account.wallet, tokenId),
    send: (maxFee) =>
      sendTracked(account, {
        terms: { purpose: "cancelSwap", tokenId },
        send: () => account.wallet.swaps.cancel(bytes, { maxFee }),
      }),
  };
}
