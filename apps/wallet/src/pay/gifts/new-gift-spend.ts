import type { OpenAccount } from "../../session/session.ts";
import { sendTracked } from "../../spend/journaled.ts";
import type { Spender } from "../../spend/payment-spend.ts";
import { RepeatList } from "../../spend/repeat-list.ts";
import type { Spend } from "../../spend/spend-review.ts";
import type { GiftList, NewGift } from "./gift-list.ts";

/** Returns the spend that funds a gift under the idempotency key `id`. */
export function newGiftSpend(
  spender: Spender & Pick<OpenAccount, "code">,
  list: Pick<GiftList, "funding">,
  id: string,
  gift: NewGift,
): Spend {
  const { value, tokenId, note } = gift;
  return {
    action: "createGift",
    terms: { id, purpose: "fundGift", tokenId, amount: value },
    outflow: { value, tokenId },
    repeats: new RepeatList(spender, { id, readSubject: () => ({ gift: { value, tokenId }, note }) }),
    // A gift has the same fee as any other payment.
    quote: (limit) => spender.wallet.quote({ to: spender.code, amount: value, tokenId }, limit),
    send: (maxFee, repeats) => sendTracked(spender, list.funding(gift, maxFee, id, repeats)),
  };
}
