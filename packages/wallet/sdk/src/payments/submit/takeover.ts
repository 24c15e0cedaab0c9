/**
 * A process can exit after it has stored a payment as pending, and before a node has the transaction. Every other open
 * wallet on the store therefore takes over a payment that stays pending. Several processes can safely send one payment,
 * so none has to know whether the first one is still running.
 */
import { type Clock, pause } from "@mobilecoin-ts/runtime";
import type { Journal } from "../journal/journal.ts";
import type { Tracker } from "./tracker.ts";

/**
 * The time between seeing a payment and sending it, in milliseconds. Most payments finish sooner. Once a second process
 * sends a payment, the first can no longer report that it failed without being sent.
 */
const TAKEOVER_DELAY_MS = 10_000;

export interface TakeoverOptions {
  readonly journal: Journal;
  readonly tracker: Tracker;
  readonly clock: Clock;
  /** Reads the open payments from the store, as opening the wallet does. */
  readonly reload: () => Promise<void>;
}

/** Resumes the pending payments that this process has seen, but is not submitting. */
export class Takeover {
  readonly #options: TakeoverOptions;
  readonly #waits = new Map<string, { readonly cancel: AbortController; readonly ended: Promise<void> }>();

  constructor(options: TakeoverOptions) {
    this.#options = options;
    options.journal.subscribe(({ id }) => this.#review(id));
  }

  /** Starts the delay for each payment that needs it, including one whose submission has failed in this process. */
  reviewAll(): void {
    for (const id of this.#options.journal.open.keys()) this.#review(id);
  }

  /** Resolves when no delay or read is running. The tracker must be closing. */
  async stopped(): Promise<void> {
    await Promise.all([...this.#waits.values()].map(({ ended }) => ended));
  }

  #review(id: string): void {
    const { journal, tracker } = this.#options;
    if (journal.open.get(id)?.state.kind !== "pending" || tracker.find(id) !== undefined) {
      this.#waits.get(id)?.cancel.abort();
    } else if (!this.#waits.has(id)) {
      const cancel = new AbortController();
      const ended = this.#resumeLater(id, AbortSignal.any([cancel.signal, tracker.closing]));
      this.#waits.set(id, { cancel, ended: ended.finally(() => this.#waits.delete(id)) });
    }
  }

  async #resumeLater(id: string, signal: AbortSignal): Promise<void> {
    const { clock, reload, tracker } = this.#options;
    await pause(clock, TAKEOVER_DELAY_MS, signal);
    if (signal.aborted) return;
    try {
      await reload();
    } catch {
      // The store is unavailable. The next successful read starts another delay.
      return;
    }
    if (!signal.aborted) tracker.resume([id]);
  }
}
