/** The spends that take or cancel a gift or an offer. Each pays its fee from the funds that the account receives. */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { SwapOffer } from "@mobilecoin-ts/sdk";
import type { Amount } from "@mobilecoin-ts/sdk/worker";
import type { OpenAccount } from "../../session/session.ts";
import { NetworkFeeError } from "../failure.ts";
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
  const terms = { purpose, tokenId, amount: value };
  return {
    action: purpose,
    terms: { ...terms, subject: code },
    quote: () => quoteFee(account.wallet, tokenId),
    send: (maxFee) =>
      sendTracked(account, {
        terms,
        send: () =>
          purpose === "claimGift" ? gifts.claim(code, { maxFee }) : gifts.cancel(code, { maxFee }),
      }),
  };
}

/** Returns the spend that accepts an offer. `terms` must be the terms for `fill`. */
export function swapSpend(account: Account, { bytes, terms }: SwapOffer, fill?: bigint): Spend {
  const { gives, wants } = terms;
  const swap = { purpose: "swap", tokenId: wants.tokenId, amount: wants.value } as const;
  return {
    action: "takeOffer",
    terms: { ...swap, subject: bytesToHex(bytes) },
    outflow: wants,
    quote: async () => {
      const cost = await quoteFee(account.wallet, gives.tokenId);
      if (gives.value <= cost.fee) throw new NetworkFeeError("nothingAfterFee");
      return cost;
    },
    send: (maxFee) =>
      sendTracked(account, {
        terms: swap,
        send: () => account.wallet.swaps.accept(bytes, fill === undefined ? { maxFee } : { fill, maxFee }),
      }),
  };
}

/** Returns the spend that cancels one of the account's offers. */
export function cancelOfferSpend(account: Account, { bytes, terms }: SwapOffer): Spend {
  const { tokenId } = terms.gives;
  const cancellation = { purpose: "cancelSwap", tokenId } as const;
  return {
    action: "cancelOffer",
    terms: { ...cancellation, subject: bytesToHex(bytes) },
    quote: () => quoteFee(account.wallet, tokenId),
    send: (maxFee) =>
      sendTracked(account, {
        terms: cancellation,
        send: () => account.wallet.swaps.cancel(bytes, { maxFee }),
      }),
  };
}
