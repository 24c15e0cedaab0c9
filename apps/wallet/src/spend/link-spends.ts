/** The spends for gifts and offers. Taking or canceling one pays its fee from the funds that the account receives. */
import type { OfferOptions, SwapOffer } from "@mobilecoin-ts/sdk";
import type { Amount } from "@mobilecoin-ts/sdk/worker";
import { NetworkFeeError } from "../errors/transfers/failure.ts";
import type { OpenAccount } from "../session/session.ts";
import { sendTracked } from "./journaled.ts";
import { quoteMerges } from "./limits.ts";
import { quoteFee, type Spend } from "./spend-review.ts";

type Account = Pick<OpenAccount, "wallet" | "payments">;

/** Returns the spend that claims or cancels a gift. */
export function giftSpend(
  account: Account,
  purpose: "claimGift" | "cancelGift",
  { code, value, tokenId }: Amount & { readonly code: string },
): Spend {
  const { gifts } = account.wallet;
  const deriveId = () => gifts.paymentId(code, purpose);
  return {
    action: purpose,
    terms: { id: deriveId, purpose, tokenId, amount: value },
    quote: () => quoteFee(account.wallet, tokenId),
    send: async (maxFee) =>
      sendTracked(account, {
        id: await deriveId(),
        send: () =>
          purpose === "claimGift" ? gifts.claim(code, { maxFee }) : gifts.cancel(code, { maxFee }),
      }),
  };
}

/** Returns the spend that creates an offer. The account that accepts it pays the fee. */
export function offerSpend({ wallet }: Account, give: Amount, want: Amount, options: OfferOptions): Spend {
  return {
    action: "createOffer",
    outflow: give,
    quote: async () =>
      (await quoteMerges(wallet, "offer", give)) ?? { fee: 0n, tokenId: give.tokenId, merges: 0 },
    send: () => wallet.swaps.offer(give, want, options).then(() => undefined),
  };
}

/** Returns the spend that accepts an offer. `terms` must be the terms for `fill`. */
export function swapSpend(account: Account, { bytes, terms }: SwapOffer, fill?: bigint): Spend {
  const { gives, wants } = terms;
  const options = fill === undefined ? {} : { fill };
  const deriveId = () => account.wallet.swaps.paymentId(bytes, "swap", options);
  return {
    action: "takeOffer",
    terms: { id: deriveId, purpose: "swap", tokenId: wants.tokenId, amount: wants.value },
    outflow: wants,
    quote: async () => {
      const cost = await quoteFee(account.wallet, gives.tokenId);
      if (gives.value <= cost.fee) throw new NetworkFeeError("nothingAfterFee");
      return (await quoteMerges(account.wallet, "swap", wants)) ?? cost;
    },
    send: async (maxFee) =>
      sendTracked(account, {
        id: await deriveId(),
        send: () => account.wallet.swaps.accept(bytes, { ...options, maxFee }),
      }),
  };
}

/** Returns the spend that cancels one of the account's offers. */
export function cancelOfferSpend(account: Account, { bytes, terms }: SwapOffer): Spend {
  const { tokenId } = terms.gives;
  const deriveId = () => account.wallet.swaps.paymentId(bytes, "cancelSwap");
  return {
    action: "cancelOffer",
    terms: { id: deriveId, purpose: "cancelSwap", tokenId },
    quote: () => quoteFee(account.wallet, tokenId),
    send: async (maxFee) =>
      sendTracked(account, {
        id: await deriveId(),
        send: () => account.wallet.swaps.cancel(bytes, { maxFee }),
      }),
  };
}
