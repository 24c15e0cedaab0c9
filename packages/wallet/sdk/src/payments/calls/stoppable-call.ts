import type { Journal } from "../journal/journal.ts";
import { explainStop } from "../journal/state.ts";
import { isKeyError } from "../model/key-errors.ts";
import type { RepeatOptions } from "../model/terms.ts";

/** A call that may build or send a payment. */
export interface StoppableCall extends RepeatOptions {
  readonly id: string;
  /** The caller's signal. */
  readonly signal?: AbortSignal | undefined;
  /** The signal of the call's entry in `RunningCalls`. */
  readonly stopped: AbortSignal;
}

export interface CallScope {
  /** Aborts with the caller's signal, or when this process stops the payment. */
  readonly signal: AbortSignal;
  readonly discardsAtStart: number;
}

/**
 * Runs a call, and throws `explainStop` if it fails after any process has stopped the payment. The journal keeps the call
 * from sending a stopped payment, so this function only determines how soon it ends, and with which error.
 */
export async function runStoppable<T>(
  { journal, tracker }: { readonly journal: Journal; readonly tracker: { readonly closing: AbortSignal } },
  { id, discardsAtStart, signal, stopped }: StoppableCall,
  task: (scope: CallScope) => Promise<T>,
): Promise<T> {
  try {
    discardsAtStart ??= await journal.countDiscards(id);
    return await task({ signal: AbortSignal.any([stopped, signal ?? stopped]), discardsAtStart });
  } catch (error) {
    // A closing wallet must not wait for the store, because a worker stops delivering errors once it has closed.
    if (signal?.aborted || tracker.closing.aborted || isKeyError(error)) throw error;
    // A retryable error would make the caller request the payment again. If the store is unreadable, the first error stands.
    const record = await journal.findStopped(id).catch(() => undefined);
    throw record !== undefined && record.discards > (discardsAtStart ?? 0) ? explainStop(record) : error;
  }
}
