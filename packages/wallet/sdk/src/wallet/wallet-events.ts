import type { Snapshot } from "../account/snapshot.ts";
import type { EnclaveCheck } from "../connect/enclave-check.ts";
import type { Payment } from "../payments/payment.ts";

export type WalletEvent =
  /** The account's funds or sync status (`snapshot.freshness`) changed. */
  | { readonly type: "snapshot"; readonly snapshot: Snapshot }
  /** A payment's status or transaction changed. */
  | { readonly type: "payment"; readonly payment: Payment }
  /**
   * A sync has failed, usually because a service could not be reached. If the store cannot save newly found outputs,
   * `error` is the store's, and the snapshot stays at an earlier block. The wallet keeps retrying.
   */
  | { readonly type: "unreachable"; readonly error: unknown }
  /** A server was marked unhealthy, or recovered. */
  | { readonly type: "endpoint"; readonly uri: string; readonly healthy: boolean }
  /** An enclave passed or failed attestation. */
  | { readonly type: "enclave"; readonly check: EnclaveCheck }
  /** A stored record was damaged. It was quarantined and is being rebuilt from the network. */
  | { readonly type: "rebuilt"; readonly what: string };

/** Broadcasts events to all listeners. */
export class EventHub {
  readonly #listeners = new Set<(event: WalletEvent) => void>();

  get hasListeners(): boolean {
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

  /** Calls `listener` for each event. Returns an unsubscribe function. */
  watch(listener: (event: WalletEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}

/**
 * Buffers events for one listener. Only the latest event about each subject is retained, so a slow listener does not
 * cause unbounded growth.
 */
export class EventQueue implements Disposable {
  readonly #waiting = new Map<string, WalletEvent>();
  readonly #stop: () => void;
  #wake: (() => void) | undefined;

  constructor(stop: () => void) {
    this.#stop = stop;
  }

  push(event: WalletEvent): void {
    const subject = subjectOf(event);
    this.#waiting.delete(subject);
    this.#waiting.set(subject, event);
    this.#wake?.();
  }

  take(): WalletEvent | undefined {
    const next = this.#waiting.entries().next().value;
    if (next === undefined) return undefined;
    this.#waiting.delete(next[0]);
    return next[1];
  }

  /** Resolves when an event is available or `wake` is called. */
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

function subjectOf(event: WalletEvent): string {
  if (event.type === "payment") return `payment ${event.payment.id}`;
  if (event.type === "enclave") return `enclave ${event.check.enclave} ${event.check.uri}`;
  return event.type === "endpoint" ? `endpoint ${event.uri}` : event.type;
}
