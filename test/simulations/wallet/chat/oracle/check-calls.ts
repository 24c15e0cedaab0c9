/** Checks what reviews, retries and closed chats have reported to the app. */
import { CodedError } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import { describeTransfer, type Facts } from "./read-facts.ts";
import type { Violation } from "./record.ts";

export function* checkReviews(facts: Facts): Iterable<Violation> {
  for (const { user, account, store, value, startedAt, startBlocks, endBlocks, result } of facts.record
    .reviews) {
    if (result instanceof CodedError) continue;
    const payments = facts.transfers.filter((transfer) => transfer.value === value);
    if (
      result.isPaid &&
      !payments.some(({ payer, blockIndex }) => payer === account && blockIndex < endBlocks)
    )
      yield { property: "falsePaid", message: `a review on ${store} reports that ${value} is paid` };
    if (result.isPaid || result.warning !== undefined) continue;

    const statements = facts.listStatements(facts.listSeen(store, startedAt, "certainly"));
    const former = payments.find(
      ({ payer, requestId, blockIndex }) =>
        requestId !== undefined &&
        payer !== account &&
        blockIndex < startBlocks &&
        statements.some(({ author, from }) => author === user && from === payer),
    );
    if (former !== undefined)
      yield {
        property: "unwarned",
        message: `a review on ${store} repeats ${describeTransfer(former)} without a warning`,
      };
  }
}

/** Returns whether an error blames an earlier use of the idempotency key, other than its cancellation. */
function isKeyBlocked(error: Error): boolean {
  if (!(error instanceof SdkError)) return false;
  if (error.is("IdempotencyKeyReused")) return error.data.by !== "cancellation";
  return error.is("OutcomeUnknown") || (error.is("InvalidPayment") && error.data.obstacle === "cancelFirst");
}

/** Checks that a payout's last retry has paid, or was rejected for a reason other than the payee's new address. */
export function* checkPayouts({ record, transfers }: Facts): Iterable<Violation> {
  for (const { account, store, value, error } of record.lastRetries) {
    const subject = `the last retry of ${value} on ${store}`;
    if (error !== undefined && isKeyBlocked(error))
      yield { property: "stuck", message: `${subject} threw: ${error.message}` };
    if (
      error === undefined &&
      !transfers.some((transfer) => transfer.payer === account && transfer.value === value)
    )
      yield { property: "falsePaid", message: `${subject} resolved without a payment` };
  }
}

/** Checks that a payment lands or has a bubble, if its chat was closed and `confirm` left its outcome open. */
export function* checkClosings({ record, transfers }: Facts): Iterable<Violation> {
  for (const { store, value, error, process } of record.closings) {
    if (process.isDead || error.code !== "OutcomeUnknown") continue;
    const hasBubble = record.views.some(
      (view) =>
        view.store === store && view.conversation.bubbles.some(({ amount }) => amount?.value === value),
    );
    if (!hasBubble && !transfers.some((transfer) => transfer.value === value))
      yield {
        property: "droppedSilently",
        message: `${value} on ${store} disappeared after: ${error.message}`,
      };
  }
}
