import type { EnclaveCheck } from "../network/connect/enclave-check.ts";
import type { Payment } from "../payments/payment.ts";
import type { Snapshot } from "../sync/snapshot.ts";

export type WalletEvent =
  /** What the account has, or how fresh that is, has changed. */
  | { readonly type: "snapshot"; readonly snapshot: Snapshot }
  /** A payment has come a step further. */
  | { readonly type: "payment"; readonly payment: Payment }
  /** A service could not be asked; the wallet goes on trying. */
  | { readonly type: "unreachable"; readonly error: unknown }
  /** A server is given up for a while, or answers again. */
  | { readonly type: "endpoint"; readonly uri: string; readonly healthy: boolean }
  /** An enclave has proved itself to the wallet, or failed to. */
  | { readonly type: "enclave"; readonly check: EnclaveCheck }
  /** Something that was stored is damaged, was put aside, and is made anew from the network. */
  | { readonly type: "rebuilt"; readonly what: string };

/** Hands events to all who listen. */
export class EventHub {
  readonly #listeners = new Set<(event: WalletEvent) => void>();

  get isHeard(): boolean {
    return this.#listeners.size > 0;
  }

  emit(event: WalletEvent): void {
    for (const listener of this.#listeners) listener(event);
  }

  listen(): EventQueue {
    const queue = new EventQueue(() => stop());
    const stop = this.watch((event) => queue.push(event));
    return queue;
  }

  /** Calls `listener` at each event; gives what ends that. */
  watch(listener: (event: WalletEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}

/**
 * Events that a listener has not taken yet. Of those that say the same of the same matter only the last is kept, so that a slow
 * listener costs no memory.
 */
export class EventQueue implements Disposable {
  readonly #waiting = new Map<string, WalletEvent>();
  readonly #stop: () => void;
  #wake: (() => void) | undefined;

  constructor(stop: () => void) {
    this.#stop = stop;
  }

  push(event: WalletEvent): void {
    const matter = matterOf(event);
    this.#waiting.delete(matter);
    this.#waiting.set(matter, event);
    this.#wake?.();
  }

  take(): WalletEvent | undefined {
    const next = this.#waiting.entries().next().value;
    if (next === undefined) return undefined;
    this.#waiting.delete(next[0]);
    return next[1];
  }

  /** Resolves with the next event, or with a call of `wake`. */
  async waitForOne(): Promise<void> {
    if (this.#waiting.size > 0) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#wake = resolve;
    await promise;
    this.#wake = undefined;
  }

  wake(): void {
    this.#wake?.();
  }

  [Symbol.dispose](): void {
    this.#stop();
  }
}

function matterOf(event: WalletEvent): string {
  if (event.type === "payment") return `payment ${event.payment.id}`;
  if (event.type === "enclave") return `enclave ${event.check.enclave} ${event.check.uri}`;
  return event.type === "endpoint" ? `endpoint ${event.uri}` : event.type;
}
