import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { TxContext } from "../enclave-api/index.ts";

/** The maximum number of transactions waiting for a block. New ones are dropped beyond this limit. */
const MAX_WAITING = 1_000;

/** The maximum total size of those transactions, in bytes. */
const MAX_BYTES = 64 * 2 ** 20;

/** The maximum time that a transaction waits, in milliseconds. */
const MAX_AGE_MS = 30_000;

interface EarlyTx<Route> {
  readonly context: TxContext;
  readonly route: Route;
}

/**
 * Holds transactions from peers whose proofs refer to a block that this node does not have yet. The transactions are
 * retried when the next block arrives. Without this buffer, the node would not obtain them until it was asked to vote
 * on them.
 */
export class EarlyTxs<Route> {
  readonly #clock: Clock;
  readonly #waiting = new Map<string, EarlyTx<Route>>();
  /** The time at which each transaction was first stored. A retry does not extend its wait. */
  readonly #since = new WeakMap<TxContext, number>();
  #bytes = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get size(): number {
    return this.#waiting.size;
  }

  /** Stores a transaction with its route, unless it is already stored. */
  keep(context: TxContext, route: Route): void {
    const key = bytesToHex(context.txHash);
    const bytes = this.#bytes + context.locallyEncryptedTx.length;
    if (this.#waiting.has(key) || this.#waiting.size >= MAX_WAITING || bytes > MAX_BYTES) return;
    this.#waiting.set(key, { context, route });
    this.#bytes = bytes;
    if (!this.#since.has(context)) this.#since.set(context, this.#clock.now());
  }

  /** Removes and returns a stored transaction, even if it has expired. */
  remove(txHash: Uint8Array): TxContext | undefined {
    const key = bytesToHex(txHash);
    const context = this.#waiting.get(key)?.context;
    this.#waiting.delete(key);
    this.#bytes -= context?.locallyEncryptedTx.length ?? 0;
    return context;
  }

  /** Removes all stored transactions and returns those that have not expired. */
  take(): { readonly context: TxContext; readonly route: Route }[] {
    const oldest = this.#clock.now() - MAX_AGE_MS;
    const taken = [...this.#waiting.values()].filter(({ context }) => this.#since.get(context)! >= oldest);
    this.#waiting.clear();
    this.#bytes = 0;
    return taken;
  }
}
