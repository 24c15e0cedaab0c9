/**
 * Cancelling first stores a stop in the journal, and then sends a cancellation.
 *
 * A cancellation is an ordinary payment of 0 to the account itself that has another payment's lock. The ledger accepts a
 * lock once, so at most one of the two lands, and the idempotency key never pays afterwards. The cancellation has its own
 * record, but only the evidence for the cancelled payment's key decides the result. See "Cancelling" in docs/internals/adr/0009.
 */
import { abortable } from "@mobilecoin-ts/runtime";
import { blockVersion, supports } from "@mobilecoin-ts/transaction";
import { withChangeIndex } from "../account/subaddresses/change-index.ts";
import { SdkError } from "../error.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import { endCancellation, findCancellation, saveCancellation } from "./calls/saved-cancellations.ts";
import type { PaymentContext } from "./context.ts";
import { KeyEvidence, type KeyState } from "./evidence/key-evidence.ts";
import { isCancelled, isOpen, type PaymentRecord } from "./journal/state.ts";
import { readValue } from "./model/arguments.ts";
import { keyContested, markStopped, outcomeUnknown, sweepKeyReused } from "./model/errors.ts";
import { isKeyError } from "./model/key-errors.ts";
import { cancellationIdOf } from "./model/payment-ids.ts";
import type { WaitOptions } from "./model/prepared-payment.ts";
import { cancellationTermsOf, dependsOnKey } from "./model/terms.ts";
import type { PayOptions } from "./payee.ts";
import { historyMemos, type Intent } from "./plan/intent.ts";
import { blockIndexOf } from "./submit/result.ts";

export interface CancelOptions extends Pick<PayOptions, "maxFee" | "authorize">, WaitOptions {
  /** @internal Whether to return as soon as a node has accepted the cancellation. */
  readonly untilAccepted?: boolean;
  /** @internal Whether `cancel` saves the request and its fee limit, so that `resumesCall` can finish it. */
  readonly savesCall?: boolean;
  /** @internal Whether `cancel` only continues a saved request. Without one, it stops nothing and sends nothing. */
  readonly resumesCall?: boolean;
  /** @internal Whether to only store the stop, because the caller's other arguments were rejected. */
  readonly stopsOnly?: boolean;
}

export interface CancelKeyOptions extends CancelOptions {
  /** The token that pays the fee. Defaults to the token of the key's stored payment, and otherwise to 0. */
  readonly tokenId?: bigint | undefined;
  /** The subaddress that pays the fee and receives the change, if the store has no payment for the key. */
  readonly from?: bigint | undefined;
}

/** Implements `OpenWallet.cancel`. */
export async function cancelPayment(
  core: PaymentContext,
  records: WalletRecords,
  id: string,
  options: CancelOptions,
): Promise<PaymentRecord> {
  if (options.resumesCall) return resumeCancellation(core, records, id, options);
  const { found, stopped } = await stopIfCancellable(core, id, false);
  if (stopped.state.kind === "new") {
    // Another device may have paid the key.
    throw new SdkError(
      "UnknownPayment",
      "no payment is stored under this id, so no cancellation was sent; any running call with this idempotency key was stopped",
      { data: markStopped({ outcome: "unknown" }) },
    );
  }
  if (options.stopsOnly) return stopped;
  if (options.savesCall && !wasDiscarded(found, stopped)) {
    const maxFee = readValue(core.network, options.maxFee, stopped.terms.tokenId, "maxFee");
    await saveCancellation(records, stopped, maxFee);
    await core.pipeline.journal.announce(id);
  }
  const findResult = () => findDecided(core, id, options.signal);
  const decided = await findResult();
  if (decided !== undefined) return decided;
  requireSent(found, stopped);
  const result = await sendCancellation(core, stopped, stopped.terms.tokenId, options, findResult);
  return result ?? core.pipeline.journal.read(id);
}

/** Sends a saved cancellation within its saved fee limit, and returns the payment's record. It stores no stop. */
async function resumeCancellation(
  core: PaymentContext,
  records: WalletRecords,
  id: string,
  options: CancelOptions,
): Promise<PaymentRecord> {
  const { journal } = core.pipeline;
  const stopped = await journal.read(id);
  const saved = await findCancellation(records, stopped);
  if (saved === undefined) return stopped;

  const beforeStoring = async (): Promise<void> => {
    if ((await findCancellation(records, await journal.read(id))) === undefined)
      throw new SdkError("InvalidPayment", "a later stop or request has replaced it; call cancel again", {
        data: { reason: "wrongState" },
      });
  };
  const limit = saved.maxFee === undefined ? {} : { maxFee: saved.maxFee };
  const sending = { ...options, ...limit, beforeStoring };
  const findResult = () => findDecided(core, id, options.signal);
  const decided =
    (await findResult()) ??
    (await sendCancellation(core, stopped, stopped.terms.tokenId, sending, findResult));
  // If the key has paid other terms, the record does not show that the ledger has decided.
  if (decided !== undefined) await endCancellation(records, decided);
  return decided ?? journal.read(id);
}

/** Implements `WalletInternals.cancelKey`. */
export async function cancelKey(
  core: PaymentContext,
  key: string,
  { tokenId, from, ...options }: CancelKeyOptions,
): Promise<KeyState> {
  const { stopped } = await stopIfCancellable(core, key, true);
  const findResult = async () => {
    const state = await readKey(core, key, options.signal);
    return state === "open" ? undefined : state;
  };
  const decided = await findResult();
  if (decided !== undefined) return decided;
  const network = await abortable(core.network.networkState(), options.signal);
  if (!supports(blockVersion(network.blockVersion), "encryptedMemos")) {
    throw new SdkError(
      "InvalidPayment",
      "block version 0 has no memos, so the ledger cannot show that a key was cancelled; the key is barred only in this store",
      { data: { reason: "wrongState" } },
    );
  }
  const terms = stopped.state.kind === "new" ? { ...stopped.terms, changeSubaddress: from } : stopped.terms;
  const result = await sendCancellation(
    core,
    { ...stopped, terms },
    tokenId ?? terms.tokenId,
    options,
    findResult,
  );
  return result ?? "open";
}

/** Implements `WalletInternals.readKey`. */
export async function readKey(
  { account, pipeline }: PaymentContext,
  key: string,
  signal: AbortSignal | undefined,
): Promise<KeyState> {
  const { journal, settler, ledger } = pipeline;
  if ((await journal.findSummary(key))?.state.kind === "paid") return "paid";
  await pipeline.sync(signal && { signal });
  const state = await abortable(KeyEvidence.readState(account, ledger, key), signal);
  const stored = await journal.find(key);
  if (stored !== undefined) {
    const settling = settler.settle(stored, { canRebuild: true, isThorough: true, probes: true });
    const { record, verdict } = await abortable(settling, signal);
    if (record.state.kind === "paid") return "paid";
    // The stored terms can reveal a copied lock, or a legacy lock on any subaddress.
    if (verdict.key === "contested" || (state === "cancelled" && verdict.key === "reused"))
      throw keyContested();
    // A transaction that was adopted, or that has only a legacy lock, may lack the lock and can then still land.
    if (state === "cancelled" && !isCancelled(record)) return "open";
  }
  if (state === "contested") throw keyContested();
  return state;
}

/** Stops a payment, and returns its record before and after. Throws the errors of `requireLock` without storing anything. */
async function stopIfCancellable({ pipeline }: PaymentContext, id: string, isFinal: boolean) {
  const found = await pipeline.journal.find(id);
  if (found !== undefined && found.state.kind !== "paid") requireLock(found);
  return { found, stopped: await pipeline.stop(id, isFinal) };
}

/**
 * Sends a payment's cancellation, and returns the result of `findResult` once the ledger has decided. With
 * `untilAccepted`, returns undefined as soon as a node has accepted the cancellation.
 */
async function sendCancellation<Result>(
  core: PaymentContext,
  record: PaymentRecord,
  tokenId: bigint,
  {
    maxFee,
    authorize,
    untilAccepted,
    beforeStoring,
    ...options
  }: CancelOptions & Pick<Intent, "beforeStoring">,
  findResult: () => Promise<Result | undefined>,
): Promise<Result | undefined> {
  const { pipeline } = core;
  const { signal, onRetry } = options;
  const waiting = { ...options, onRetry: (reason: unknown) => onRetry?.(explainRetry(reason)) };
  pipeline.requireSigner("cancel a payment");
  const intent = {
    ...(await createCancellation(core, record, tokenId)),
    maxFee: readValue(core.network, maxFee, tokenId, "maxFee"),
    authorize,
    ...(beforeStoring && { beforeStoring }),
  };
  let failure: unknown = outcomeUnknown("the ledger does not show the cancellation yet");
  try {
    await pipeline.pay(intent, waiting);
    if (untilAccepted) return undefined;
    blockIndexOf(await pipeline.waitForEnd(intent.id, waiting));
  } catch (error) {
    signal?.throwIfAborted();
    failure = error;
  }
  // The cancellation also fails if the payment has landed first. If this check cannot finish, the first error is the relevant one.
  const result = await findResult().catch((error: unknown) => {
    signal?.throwIfAborted();
    if (isKeyError(error)) throw error;
    return undefined;
  });
  if (result !== undefined) return result;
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
 * Returns a payment's current record if the ledger contains its lock.
 *
 * @throws SdkError `IdempotencyKeyContested`, `IdempotencyKeyReused` for a sweep, and any error from a sync.
 */
async function findDecided({ pipeline }: PaymentContext, id: string, signal: AbortSignal | undefined) {
  const { journal, settler } = pipeline;
  const stored = await journal.read(id);
  if (stored.state.kind === "paid" || isCancelled(stored)) return stored;
  await pipeline.sync(signal && { signal });
  const { record, verdict } = await settler.settle(await journal.read(id), {
    canRebuild: true,
    isThorough: true,
  });
  if (verdict.key === "contested") throw keyContested();
  if (verdict.key === "reused" && (await pipeline.hasSweep(id))) throw sweepKeyReused();
  return record.state.kind === "paid" || verdict.key !== undefined ? record : undefined;
}

/** Checks that a payment has a lock for a cancellation to take. @throws SdkError `InvalidPayment`. */
export function requireLock({ terms, cancels }: Pick<PaymentRecord, "terms" | "cancels">): void {
  if (dependsOnKey(terms) && cancels === undefined) return;
  throw new SdkError(
    "InvalidPayment",
    "cannot cancel this transaction, because only payments and gifts that this wallet built have a key that a cancellation can take; wait until it is confirmed or expires",
    { data: { reason: "wrongState" } },
  );
}

function wasDiscarded(found: PaymentRecord | undefined, { state }: PaymentRecord): boolean {
  return found !== undefined && isOpen(found) && state.kind === "void" && state.reason === "discarded";
}

/** Checks that the stop has not simply discarded a payment. @throws SdkError `InvalidPayment`. */
export function requireSent(found: PaymentRecord | undefined, stopped: PaymentRecord): void {
  if (wasDiscarded(found, stopped))
    throw new SdkError(
      "InvalidPayment",
      "this payment had not been sent, so the wallet was able to discard it instead, which costs no fee",
      { data: markStopped() },
    );
}

/** Returns the intent that cancels a payment. */
async function createCancellation(
  core: PaymentContext,
  record: PaymentRecord,
  tokenId: bigint,
): Promise<Intent> {
  const { account } = core;
  const { id } = record;
  const from = await choosePayingSubaddress(core, record, tokenId);
  return {
    id: cancellationIdOf(id),
    cancels: id,
    terms: { ...cancellationTermsOf(account, tokenId), changeSubaddress: from },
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
  { terms: { changeSubaddress }, allAttempts }: PaymentRecord,
  tokenId: bigint,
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
