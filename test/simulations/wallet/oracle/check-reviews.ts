/** Checks what reviews and views promised. `checkSpending` checks that only a confirmation pays, and only once. */
import type { Exposure, History, ReviewedOrder, ViewReport, Violation } from "./history.ts";
import { fulfills, isCancellation, paysExactly } from "./intent.ts";
import { fingerprintOf, type LandedTx, type LedgerFacts } from "./read-ledger.ts";

interface Landing extends LandedTx {
  /** The stores that released the transaction. */
  readonly stores: readonly string[];
}

export function* checkReviews(history: History, { transactions }: LedgerFacts): Iterable<Violation> {
  for (const order of history.reviewed) {
    const { key, terms } = order.intent;
    const landed = transactions.find((one) => fulfills(one, terms));
    const releases = history.exposures.filter((exposure) => landed && isSame(exposure, landed));
    const landing = landed && { ...landed, stores: releases.map(({ store }) => store) };
    if (landing !== undefined && order.confirmations.every(({ fee }) => fee < landing.tx.prefix.fee))
      yield { property: "unauthorizedSpend", message: `"${key}" paid a fee that no confirmed review showed` };

    const cancellation = transactions.find(({ tx }) => isCancellation(tx.prefix));
    const hasCopiedLock = history.forgeries.some(
      (forgery) =>
        forgery.key === key && forgery.isReplay && transactions.some(({ tx }) => tx === forgery.tx),
    );
    for (const view of order.views) {
      // A store without the payment's terms cannot tell a view-key holder's copy of the lock from the payment.
      if (hasCopiedLock && view.status === "paid" && view.amount === undefined) continue;
      const problem = findViewProblem(order, view, landing, cancellation);
      if (problem === undefined) continue;
      const property = view.status === "paid" ? "falsePaid" : "wrongView";
      yield { property, message: `${view.by} showed "${key}" as ${view.status}, but ${problem}` };
    }
    yield* checkLists(order, landing);
  }
}

function isSame({ fingerprint }: Exposure, { tx }: LandedTx): boolean {
  return fingerprint === fingerprintOf(tx.prefix);
}

/** Returns whether the order has only one id. Otherwise, the ledger does not show which one a transaction belongs to. */
function hasOneId({ confirmations }: ReviewedOrder, id: string): boolean {
  return confirmations.every((confirmation) => confirmation.id === id);
}

function findViewProblem(
  order: ReviewedOrder,
  view: ViewReport,
  landing: Landing | undefined,
  cancellation: LandedTx | undefined,
): string | undefined {
  const { id, status, amount, previous, actions } = view;
  const { legs } = order.intent.terms;
  const isInLedger = (one: LandedTx | undefined) => one !== undefined && one.blockIndex < view.blockCount;
  if (
    amount !== undefined &&
    !legs.every((leg) => leg.value === amount.value && leg.tokenId === amount.tokenId)
  )
    return "with another amount";
  if (view.recipients.some((to) => to !== order.to)) return "with another recipient";
  // Without an amount, `paid` describes only the key, and a new confirmation's terms may differ.
  const wasFinal = previous?.status === "cancelled" || (previous?.status === "paid" && previous.amount);
  if (wasFinal && status !== previous.status) return `it had been ${previous.status}`;
  if ((status === "paid" || status === "cancelled") && actions.length > 0) return "offered an action";
  if (status === "paid") return isInLedger(landing) ? undefined : "the ledger did not have it";
  if (status === "cancelled" && !isInLedger(cancellation)) return "the ledger had no cancellation";
  if (status === "cancelling" && !order.cancelledIds.has(id)) return "the user had not cancelled it";
  if (!hasOneId(order, id)) return undefined;

  if (status === "absent" && view.exposed.some(({ prefix }) => paysExactly(prefix, legs)))
    return "its store had released a transaction";
  if (landing === undefined) return undefined;
  if (status === "cancelled") return `it landed in block ${landing.blockIndex}`;
  if (status !== "unpaid" && status !== "absent") return undefined;
  if (view.exposed.some((exposure) => isSame(exposure, landing))) return "a released transaction landed";
  const mayBeConfirmedLater = order.confirmations.some(
    ({ store, endedAt = Infinity }) => store === view.store && endedAt >= view.readAfter,
  );
  const isUnconfirmed = landing.stores.includes(view.store) && !mayBeConfirmedLater;
  return isUnconfirmed ? "its store paid it without another confirmation" : undefined;
}

/** Checks that in the end, no view is pending, a store knows its own payment, and no failed payment has vanished. */
function* checkLists(order: ReviewedOrder, landing: Landing | undefined): Iterable<Violation> {
  for (const { by, store, statuses, unfinished } of order.lists) {
    const report = (problem: string): Violation => ({
      property: "wrongView",
      message: `in the end, ${by} ${problem} "${order.intent.key}"`,
    });
    if (landing?.stores.includes(store) && ![...statuses.values()].includes("paid"))
      yield report("did not show its payment of");

    for (const [id, status] of statuses) {
      // A view offers to cancel a payment once its call is saved.
      const wasSaved = order.views.some(
        (view) => view.id === id && view.store === store && view.actions.includes("cancel"),
      );
      const isListed = unfinished.includes(id);
      if (status === "pending") yield report("still showed a pending");
      if (isListed && ["absent", "paid", "cancelled"].includes(status)) yield report(`listed the ${status}`);
      // A rejected repeat is not a payment, so the user has nothing to finish.
      const isRepeat = order.confirmations.some((one) => one.id === id && one.isRepeat);
      if (!isListed && wasSaved && status === "unpaid" && !order.cancelledIds.has(id) && !isRepeat)
        yield report("did not list the unpaid");
    }
  }
}
