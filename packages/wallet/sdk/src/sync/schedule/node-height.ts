/**
 * A stalled Fog reports its own height as the network's, so only a consensus node can show that a wallet is behind. The
 * node's height is unverified. It therefore affects only `Snapshot.freshness`, and each response replaces the last one.
 *
 * A connection queries three random nodes, and others only if one fails or is slow. It uses the highest block that two
 * of them have, or the only response. The request is empty and unattested, so the nodes learn only that a wallet is
 * online, its credentials, and, outside the default schedule, roughly how often it syncs. The syncs that a payment runs
 * internally send none. A sync never waits for a node, and cannot detect a new stall if none responds.
 */
import type { Clock } from "@mobilecoin-ts/runtime";
import type { BlockCount } from "@mobilecoin-ts/transaction";

/** The minimum time between two queries, in milliseconds. */
const INTERVAL_MS = 10_000;
/** The minimum time between two queries while the wallet syncs on the default schedule. */
const SCHEDULED_INTERVAL_MS = 60_000;

/** Tracks the consensus nodes' block count in the background. */
export class NodeHeight {
  readonly #read: () => Promise<BlockCount> | BlockCount;
  readonly #clock: Clock;
  readonly #onResponse: () => void;
  #blockCount = 0n;
  #schedules = 0;
  #queriedAt = Number.NEGATIVE_INFINITY;
  /** The start time of the query that returned `#blockCount`. */
  #validAt = Number.NEGATIVE_INFINITY;

  constructor(read: () => Promise<BlockCount> | BlockCount, clock: Clock, onResponse: () => void) {
    this.#read = read;
    this.#clock = clock;
    this.#onResponse = onResponse;
  }

  /** The block count in the latest response, or 0 if there has been none. */
  get blockCount(): BlockCount {
    return this.#blockCount;
  }

  /** Limits queries to one a minute until the returned function is called. */
  slowDown(): () => void {
    this.#schedules++;
    return () => void this.#schedules--;
  }

  /** Starts a query if one is due. Call it before a sync, so that its timing cannot depend on what the sync finds. */
  refresh(): void {
    const now = this.#clock.now();
    if (now - this.#queriedAt < (this.#schedules > 0 ? SCHEDULED_INTERVAL_MS : INTERVAL_MS)) return;
    this.#queriedAt = now;
    // A wallet can sync without a node. The previous height remains until a later query succeeds.
    this.#query(now).catch(() => {});
  }

  async #query(startedAt: number): Promise<void> {
    const blockCount = await this.#read();
    if (startedAt < this.#validAt) return;
    this.#validAt = startedAt;
    this.#blockCount = blockCount;
    this.#onResponse();
  }
}
