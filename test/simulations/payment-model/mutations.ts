import type { Mutation } from "../mutations/apply-mutation.ts";
import type { Property } from "./oracle.ts";

const PAYMENTS = "packages/wallet/sdk/src/payments";

const replace = (file: string, find: string, replacement: string) => [
  { file: `${PAYMENTS}/${file}`, find, replace: replacement },
];

/** Removes the journal's assertions, for a bug that they would catch before the oracle can. */
const NO_ASSERTIONS = replace("journal/state.ts", "assertChange(record, next);", "");

/** Planted bugs, which the small scenarios must find. */
export const MUTATIONS: readonly Mutation<Property>[] = [
  {
    // A submission treats a lost response as if it had reached no node.
    name: "withdraws-after-lost",
    violates: "falseUnpaid",
    edits: replace(
      "submit/reducer.ts",
      "return retry(reached, response, context);",
      "return retry(state, response, context);",
    ),
  },
  {
    // A second process proposes a payment without recording that it does.
    name: "proposes-without-joining",
    violates: "falseUnpaid",
    edits: replace(
      "submit/reducer.ts",
      'if (mustJoin(state)) return { state, effect: { type: "join" } };',
      "",
    ),
  },
  {
    // The journal trusts that a node which rejected a transaction did not forward it.
    name: "trusts-rejection",
    violates: "falseUnpaid",
    edits: replace(
      "journal/state.ts",
      'return { state: { kind: "refused", result: event.result }, attempts: exposed(attempts) };',
      'return { state: { kind: "prepared" } };',
    ),
  },
  {
    // A build that finishes after its wait was discarded is stored and sent.
    name: "ignores-ticket",
    violates: "falseUnpaid",
    edits: replace(
      "journal/state.ts",
      "if (event.ticket !== undefined && !holdsTicket(record, event.ticket)) return undefined;",
      "",
    ),
  },
  {
    // A waiting call sends a payment that another call took over, withdrew and reported as unpaid.
    name: "waiter-reopens",
    violates: "falseUnpaid",
    edits: replace("journal/state.ts", "event.ticket === undefined && (state.kind", "(state.kind"),
  },
  {
    // A discarded payment becomes void, although a copy of its transaction can still land.
    name: "voids-exported",
    violates: "falseUnpaid",
    edits: replace(
      "journal/state.ts",
      'if (liveAttempts(record).some(({ isExposed }) => isExposed)) return { state: { kind: "abandoned" } };',
      "",
    ).concat(NO_ASSERTIONS),
  },
  {
    // A prepared payment is unpaid even if the caller has a copy of its transaction.
    name: "exported-is-unpaid",
    violates: "falseUnpaid",
    edits: replace("journal/state.ts", "isExposed && failure === undefined", "false"),
  },
  {
    // A lock with other terms is skipped as a forgery.
    name: "skips-reused-lock",
    violates: "paidTwice",
    edits: replace(
      "evidence/key-evidence.ts",
      'return this.#statesCancellation(occupant) ? "cancelled" : "reused";',
      "return thirdParty;",
    ),
  },
  {
    // A copy of a lock counts as the payment, without its payee's output.
    name: "lock-without-legs",
    violates: "falsePaid",
    edits: replace(
      "evidence/key-evidence.ts",
      "return found.every((leg) => leg !== undefined) ? found : undefined;",
      "return [];",
    ),
  },
  {
    // A payment counts as cancelled as soon as its cancellation is being sent.
    name: "cancelled-too-early",
    violates: "falseCancelled",
    edits: replace(
      "journal/state.ts",
      'return { state: { kind: "abandoned" }, attempts: exposed(attempts) };',
      'return { state: { kind: "void", reason: "keyReused", isCancelled: true } };',
    ).concat(NO_ASSERTIONS),
  },
  {
    // A new request reopens a stopped payment that can still land.
    name: "reopens-stopped",
    violates: "sentAfterStop",
    edits: replace(
      "journal/state.ts",
      'findOutcome(record) === "unknown" || isDiscardedSince',
      "isDiscardedSince",
    ),
  },
  {
    // A stop does not affect a call that has stored nothing yet.
    name: "stop-misses-running-call",
    violates: "sentAfterStop",
    edits: replace("journal/state.ts", "Number(isDiscard || isStop)", "Number(isDiscard)"),
  },
  {
    // A new request reopens a barred key.
    name: "reopens-barred",
    violates: "sentAfterStop",
    edits: replace("journal/state.ts", 'if (record.cancelRequest === "barred") return true;', ""),
  },
  {
    // Without the terms, a payment counts as a cancellation.
    name: "paid-key-is-cancelled",
    violates: "falseCancelled",
    edits: replace(
      "evidence/key-evidence.ts",
      'if (isCancellation) return "cancelled";',
      'return "cancelled";',
    ),
  },
  {
    // Any other use of the key counts as a cancellation.
    name: "reuse-counts-as-cancelled",
    violates: "falseCancelled",
    edits: replace("evidence/key-evidence.ts", "this.#statesCancellation(occupant) ?", "true ?"),
  },
  {
    // A request with other terms is reported as unpaid, although its key's payment can land.
    name: "reused-is-unpaid",
    violates: "falseUnpaid",
    edits: replace(
      "key-outcome.ts",
      "  const rejection = readKeyRejection(error);",
      '  const rejection = readKeyRejection(error); if (rejection) return { outcome: "unpaid", reason: "notSent" };',
    ),
  },
  {
    // The error of a call has the outcome of its key's record, even if that record has other terms.
    name: "error-of-other-terms",
    violates: "falsePaid",
    edits: replace("calls/spending-call.ts", 'outcome === "paid" ? "unknown" : outcome', "outcome"),
  },
  {
    // A Fog wallet skips a position of the series whose payment it cannot see.
    name: "series-skips-hidden",
    violates: "brokenSeries",
    edits: replace("evidence/series.ts", "throw seriesUnscanned(blockIndex);", "continue;"),
  },
];
