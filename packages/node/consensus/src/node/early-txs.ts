import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { TxContext } from "../enclave-api/index.ts";

/** The maximum number of transactions waiting for a block. New ones are dropped beyond this limit. */
const MAX_WAITING = 1_000;

/** The maximum time that a transaction waits, in milliseconds. */
const MAX_AGE_MS = 30_000;

interface EarlyTx<Route> {
  readonly context: TxContext;
  readonly route: Route;
  readonly since: number;
}

/**
 * Holds transactions from peers whose proofs refer to a block that this node does not have yet. The transactions are
 * retried when the next block arrives. Without this buffer, the node would not obtain them until it was asked to vote
 * on them.
 */
export class EarlyTxs<Route> {
  readonly #clock: Clock;
  readonly #waiting = new Map<string, EarlyTx<Route>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get size(): number {
    return this.#waiting.size;
  }

  /** Stores a transaction with its route, unless it is already stored. */
  keep(context: TxContext, route: Route): void {
    const key = bytesToHex(context.txHash);
    if (this.#waiting.has(key) || this.#waiting.size >= MAX_WAITING) return;
    this.#waiting.set(key, { context, route, since: this.#clock.now() });
  }

  /** Removes all stored transactions and returns those that have not expired. */
  take(): { readonly context: TxContext; readonly route: Route }[] {
    const oldest = this.#clock.now() - MAX_AGE_MS;
    const taken = [...this.#waiting.values()].filter(({ since }) => since >= oldest);
    this.#waiting.clear();
    return taken;
  }
}
