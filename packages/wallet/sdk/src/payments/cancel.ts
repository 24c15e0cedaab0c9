/**
 * A cancellation is an ordinary payment of 0 to the account itself that has another payment's lock. The ledger accepts a
 * lock once, so at most one of the two lands, and the idempotency key never pays afterwards. The cancellation has its own
 * record, but only the evidence for the cancelled payment's key decides the result. See "Cancelling" in docs/adr/0009.
 */
import { SdkError } from "../error.ts";
import { withChangeIndex } from "../sync/change-index.ts";
import { readValue } from "./arguments.ts";
import type { PaymentContext } from "./context.ts";
import { keyContested, outcomeUnknown, sweepKeyReused, sweepNotBuilt } from "./errors.ts";
import { historyMemos, type Intent } from "./intent.ts";
import { isCancelled, isOpen, liveAttempts, type PaymentRecord } from "./journal/state.ts";
import { findOutcome } from "./outcome.ts";
import type { PayOptions } from "./payee.ts";
import type { WaitOptions } from "./prepared-payment.ts";
import { blockIndexOf } from "./submit/result.ts";
import { cancellationIdOf, cancellationTermsOf, dependsOnKey } from "./terms.ts";

export interface CancelOptions extends Pick<PayOptions, "maxFee" | "authorize">, WaitOptions {
  /** @internal Whether to return as soon as a node has accepted the cancellation. */
  readonly untilAccepted?: boolean;
}

/** Implements `OpenWallet.cancel`. */
export async function cancelPayment(
  core: PaymentContext,
  id: string,
  { maxFee, authorize, untilAccepted, ...options }: CancelOptions,
): Promise<PaymentRecord> {
  const { pipeline } = core;
  const { signal, onRetry } = options;
  const waiting = { ...options, onRetry: (reason: unknown) => onRetry?.(explainRetry(reason)) };
  const before = await examine(core, id, signal);
  if (before.isDecided) return before.record;
  requireSent(before.record);
  pipeline.requireSigner("cancel a payment");
  const intent = {
    ...(await createCancellation(core, before.record)),
    maxFee: readValue(maxFee, before.record.terms.tokenId, "maxFee"),
    authorize,
  };
  let failure: unknown = outcomeUnknown("the ledger does not show the cancellation yet");
  try {
    await pipeline.pay(intent, waiting);
    if (untilAccepted) return await pipeline.journal.read(id);
    blockIndexOf(await pipeline.ended(intent.id, waiting));
  } catch (error) {
    signal?.throwIfAborted();
    failure = error;
  }
  // The cancellation also fails if the payment has landed first. If this check cannot finish, the first error is the relevant one.
  const after = await examine(core, id, signal).catch((error: unknown) => {
    signal?.throwIfAborted();
    if (error instanceof SdkError && error.is("IdempotencyKeyReused")) throw error;
  });
  if (after?.isDecided) return after.record;
  if (!(failure instanceof SdkError)) throw failure;
  const { code, message, retryable, cause } = failure;
  // The caller needs the outcome of the payment, and not that of its cancellation.
  const { outcome: _, ...data } = failure.data;
  throw new SdkError(code, `the cancellation did not complete: ${message}`, { data, retryable, cause });
}

function explainRetry(reason: unknown): unknown {
  if (!(reason instanceof SdkError && reason.is("FeeTooHigh"))) return reason;
  const message = `the fee has risen above maxFee, so nodes reject the cancellation; call cancel again with a maxFee of at least ${reason.data.fee}`;
  return new SdkError("FeeTooHigh", message, { data: reason.data });
}

/**
 * Returns a payment's current record, and whether the ledger already contains its lock.
 *
 * @throws SdkError `UnknownPayment`, `InvalidPayment`, `IdempotencyKeyContested`, `IdempotencyKeyReused` for a sweep, and
 * any error from a sync.
 */
async function examine({ pipeline }: PaymentContext, id: string, signal: AbortSignal | undefined) {
  const { journal, settler } = pipeline;
  const found = await journal.find(id);
  if (found === undefined && (await pipeline.hasSweep(id))) throw sweepNotBuilt();
  const stored = found ?? (await journal.read(id));
  if (stored.state.kind === "paid" || isCancelled(stored)) return { record: stored, isDecided: true };
  requireLock(stored);
  await pipeline.sync(signal && { signal });
  const { record, verdict } = await settler.settle(await journal.read(id), {
    canRebuild: true,
    isThorough: true,
  });
  if (verdict.key === "contested") throw keyContested();
  if (verdict.key === "reused" && (await pipeline.hasSweep(id))) throw sweepKeyReused();
  return { record, isDecided: record.state.kind === "paid" || verdict.key !== undefined };
}

/** Checks that a payment has a lock for a cancellation to take. @throws SdkError `InvalidPayment`. */
export function requireLock({ terms, cancels }: Pick<PaymentRecord, "terms" | "cancels">): void {
  if (dependsOnKey(terms) && cancels === undefined) return;
  throw new SdkError(
    "InvalidPayment",
    "cannot cancel this transaction, because only payments and gifts that this wallet built have a key that a cancellation can take; wait until it is confirmed or expires",
  );
}

/** Checks that a payment cannot simply be discarded. @throws SdkError `InvalidPayment`. */
export function requireSent(record: PaymentRecord): void {
  const isUnsent =
    record.state.kind === "waiting" ? liveAttempts(record).length === 0 : findOutcome(record) === "unpaid";
  if (isOpen(record) && isUnsent)
    throw new SdkError(
      "InvalidPayment",
      "this payment has not been sent; discard it instead, which costs no fee",
    );
}

/** Returns the intent that cancels a payment. */
async function createCancellation(core: PaymentContext, record: PaymentRecord): Promise<Intent> {
  const { account } = core;
  const { id, terms } = record;
  const from = await choosePayingSubaddress(core, record);
  return {
    id: cancellationIdOf(id),
    cancels: id,
    terms: { ...cancellationTermsOf(account, terms.tokenId), changeSubaddress: from },
    isSelectable: ({ subaddressIndex }) => from === undefined || subaddressIndex === from,
    memoBuilder: () => withChangeIndex(historyMemos(account), from),
  };
}

/**
 * Returns the subaddress that pays a cancellation's fee and receives its change, so that no funds move between
 * subaddresses. It is one that the payment spent from or sent its change to, or undefined if the payment named none.
 */
async function choosePayingSubaddress(
  { source }: PaymentContext,
  { terms: { changeSubaddress, tokenId }, allAttempts }: PaymentRecord,
): Promise<bigint | undefined> {
  if (changeSubaddress === undefined) return undefined;
  const { keyImages = [], inputs = [] } = allAttempts.at(-1) ?? {};
  const outputs = await source.outputs.load([...keyImages, ...inputs]);
  const spent = [...keyImages.map((key) => outputs.find(key)), ...inputs.map((key) => outputs.received(key))];
  const used = new Set(spent.map((output) => output?.subaddressIndex));
  const [largest] = outputs
    .spendable(tokenId)
    .filter(({ subaddressIndex }) => used.has(subaddressIndex))
    .sort((a, b) => Number(b.amount.value - a.amount.value));
  return largest?.subaddressIndex ?? changeSubaddress;
}
