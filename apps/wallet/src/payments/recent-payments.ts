import { bytesToHex } from "@mobilecoin-ts/crypto";
import { isUnsynced } from "@mobilecoin-ts/sdk/internal/values";
import type { AccountView, PagePayment } from "../session/session.ts";

/** Returns the confirmed payments that the view's balances and history do not include yet. */
export function listUnsynced(view: AccountView): PagePayment[] {
  return [...view.payments.values()].filter((payment) => isUnsynced(payment, findSyncedBlock(view)));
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
