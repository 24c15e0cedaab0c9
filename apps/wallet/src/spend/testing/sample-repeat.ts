import type { AccountRepeat } from "../repeat-list.ts";

/** A confirmed payment of 12.5 MOB from the sample session's first account, for stories and tests. */
export const sampleRepeat: AccountRepeat = {
  id: "earlier",
  accountId: "a1",
  reason: "equal",
  paymentId: "earlier",
  isResumable: true,
  amount: { value: 12_500_000_000_000n, tokenId: 0n },
  blockIndex: 1_276_884n,
  paidAt: undefined,
  paymentIntentId: undefined,
  rejectsKeyless: true,
  concernsOwnKey: false,
};
