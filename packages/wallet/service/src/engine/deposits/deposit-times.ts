/**
 * Dates deposits with the watcher, because a ledger that is synced from archives has no timestamps. A published deposit never
 * changes, and its time decides whether it paid an invoice late, so the feed waits for a watcher that is making progress.
 */
import type { Clock } from "@mobilecoin-ts/runtime";
import type { SignatureSource } from "../ledger-reads.ts";
import type { PlacedTxo } from "../views/own-txo.ts";

/** The longest wait for a timestamp. After that, no output waits until the watcher has caught up. */
const MAX_WAIT_MS = 10_000;

type Output = Pick<PlacedTxo, "blockIndex" | "receivedAt">;

export class DepositTimes {
  readonly #watcher: SignatureSource | undefined;
  readonly #clock: Pick<Clock, "now">;
  /** The start of the current wait, and the block whose timestamp ends it. */
  #wait: { readonly since: number; readonly blockIndex: bigint } | undefined;

  constructor(watcher: SignatureSource | undefined, clock: Pick<Clock, "now">) {
    this.#watcher = watcher;
    this.#clock = clock;
  }

  /** Returns the time of an output's block in Unix seconds, if it is known. */
  find({ blockIndex, receivedAt }: Output): bigint | undefined {
    if (receivedAt !== undefined) return receivedAt;
    const watched = this.#watcher?.blockTimestamp?.(blockIndex);
    return watched?.result === "TimestampFound" ? watched.timestamp : undefined;
  }

  /** Returns the leading arrivals that need not wait for the watcher. Pass them in ledger order. */
  takeReady<Arrival extends { readonly txo: Output }>(arrivals: readonly Arrival[]): readonly Arrival[] {
    const undated = arrivals.find(
      ({ txo }) => txo.receivedAt === undefined && this.#isBehind(txo.blockIndex),
    );
    if (undated === undefined) return arrivals;
    const now = this.#clock.now();
    const since = this.#wait !== undefined && this.#isBehind(this.#wait.blockIndex) ? this.#wait.since : now;
    this.#wait = { since, blockIndex: undated.txo.blockIndex };
    return now - since < MAX_WAIT_MS ? arrivals.slice(0, arrivals.indexOf(undated)) : arrivals;
  }

  #isBehind(blockIndex: bigint): boolean {
    return this.#watcher?.blockTimestamp?.(blockIndex).result === "WatcherBehind";
  }
}
