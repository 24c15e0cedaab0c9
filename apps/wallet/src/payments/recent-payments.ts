import { bytesToHex } from "@mobilecoin-ts/crypto";
import { isUnsynced, listPossibleRepeats, listRepeatedEntries } from "@mobilecoin-ts/sdk/internal/values";
import type { Amount } from "@mobilecoin-ts/sdk/worker";
import type { AccountView, PagePayment } from "../session/session.ts";

/** Returns the confirmed payments that the view's balances and history do not include yet. */
export function listUnsynced(view: AccountView): PagePayment[] {
  return [...view.payments.values()].filter((payment) => isUnsynced(payment, findSyncedBlock(view)));
}

/** Returns the payments to any recipient that `order` may repeat, including dismissed ones, which can still be confirmed. */
export function listRepeated(
  view: AccountView,
  order: (Amount & { readonly id?: string }) | undefined,
  now: number,
): PagePayment[] {
  const { payments, history } = view;
  return listPossibleRepeats(payments.values(), { order, history, syncedBlock: findSyncedBlock(view), now });
}

/** Returns whether only the history shows that `order` repeats a payment to a recipient, as after a payment from another device. */
export function isRepeatedInHistory(
  view: AccountView,
  addressHash: string,
  order: Amount,
  now: number,
): boolean {
  const entries = view.history.flatMap((entry) => {
    const { category, counterparty, amount: value, tokenId, paymentId, time } = entry;
    if (entry.kind !== "sent" || category !== "sent" || entry.isPending) return [];
    if (counterparty === undefined || bytesToHex(counterparty.addressHash) !== addressHash) return [];
    return { kind: entry.kind, amount: { value, tokenId }, payeeCount: entry.recipients, paymentId, time };
  });
  return listRepeatedEntries(entries, listRepeated(view, order, now), { order, now }).length > 0;
}

/** Returns whether a view shows that its account has never paid an address. An incomplete view cannot show that. */
export function isNewRecipient(view: AccountView, addressHash: string): boolean {
  if (view.historyState !== "complete" || view.outbox.length + listUnsynced(view).length > 0) return false;
  return !view.history.some(
    ({ kind, counterparty }) =>
      kind === "sent" && counterparty !== undefined && bytesToHex(counterparty.addressHash) === addressHash,
  );
}

function findSyncedBlock({ blockIndex, syncStatus }: AccountView): bigint | undefined {
  // A long scan can be behind every payment that the account has made.
  return "blocks" in syncStatus ? undefined : blockIndex;
}
