import { SdkError } from "../error.ts";
import type { Journal } from "./journal/journal.ts";
import { explainStop, type PaymentSummary } from "./journal/state.ts";
import type { RepeatOptions } from "./terms.ts";

interface Request extends RepeatOptions {
  readonly id: string;
}

interface RequestScope {
  /** Aborts with the caller's signal, or when this process stops the payment. */
  readonly signal: AbortSignal;
  readonly discardsAtStart: number;
}

/**
 * Ends the calls for a payment that is stopped. The journal keeps them from sending it, so this class only determines how
 * soon they end, and with which error.
 */
export class RunningRequests {
  readonly #journal: Journal;
  readonly #closing: AbortSignal;
  readonly #running = new Map<AbortController, string>();

  constructor(journal: Journal, closing: AbortSignal) {
    this.#closing = closing;
    this.#journal = journal;
  }

  /** Runs a call that may build or send a payment. If it fails after any process has stopped the payment, throws `explainStop`. */
  async run<T>(
    { id, discardsAtStart }: Request,
    signal: AbortSignal | undefined,
    task: (scope: RequestScope) => Promise<T>,
  ): Promise<T> {
    const stopping = new AbortController();
    this.#running.set(stopping, id);
    try {
      discardsAtStart ??= await this.#journal.countDiscards(id);
      return await task({
        signal: AbortSignal.any([stopping.signal, signal ?? stopping.signal]),
        discardsAtStart,
      });
    } catch (error) {
      // A closing wallet must not wait for the store, because a worker stops delivering errors once it has closed.
      if (signal?.aborted || this.#closing.aborted || isAboutKey(error)) throw error;
      // A retryable error would make the caller request the payment again. If the store is unreadable, the first error stands.
      const stopped = await this.#journal.findStopped(id).catch(() => undefined);
      throw stopped !== undefined && stopped.discards > (discardsAtStart ?? 0) ? explainStop(stopped) : error;
    } finally {
      this.#running.delete(stopping);
    }
  }

  /** Aborts this process's calls for a stopped payment. */
  abort(stopped: PaymentSummary): void {
    for (const [stopping, id] of this.#running) if (id === stopped.id) stopping.abort(explainStop(stopped));
  }
}

/** Returns whether an error reports another use of the idempotency key, which matters more to the caller than a stop. */
export function isAboutKey(error: unknown): boolean {
  return (
    error instanceof SdkError && ["IdempotencyKeyReused", "IdempotencyKeyContested"].includes(error.code)
  );
}
