import { isUnsynced, listPossibleRepeats } from "@mobilecoin-ts/sdk/internal/values";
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

function findSyncedBlock({ blockIndex, syncStatus }: AccountView): bigint | undefined {
  // A long scan can be behind every payment that the account has made.
  return "blocks" in syncStatus ? undefined : blockIndex;
}
