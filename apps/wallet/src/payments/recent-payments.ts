import type { Amount } from "@mobilecoin-ts/sdk/worker";
import type { AccountView, PagePayment } from "../session/session.ts";

/** The time during which an identical payment may be an accidental repeat, in milliseconds. */
const REPEAT_MS = 10 * 60_000;

/** Returns the confirmed payments that the view's balances and history do not include yet. */
export function listUnsynced({ payments, blockIndex, syncStatus }: AccountView): PagePayment[] {
  // A long scan can be behind every payment that the account has made.
  if (blockIndex === undefined || "blocks" in syncStatus) return [];
  return [...payments.values()].filter(
    ({ status }) => status.state === "paid" && status.blockIndex > blockIndex,
  );
}

/** Returns the recent confirmed payments of an amount. */
export function listRecentlyPaid({ payments }: AccountView, sought: Amount, now: number): PagePayment[] {
  return [...payments.values()].filter(
    ({ status, amount, tokenId, createdAt }) =>
      status.state === "paid" &&
      amount === sought.value &&
      tokenId === sought.tokenId &&
      now - createdAt.getTime() < REPEAT_MS,
  );
}
