import { Code, ConnectError } from "@connectrpc/connect";
import type { NonceMessage } from "@mobilecoin-ts/attestation";
import type { BlockRange } from "@mobilecoin-ts/fog";
import type { Logger } from "@mobilecoin-ts/service";
import { formatShardBlocks } from "../shard-blocks.ts";
import type { RouterMetrics } from "./router-metrics.ts";
import type { Shard } from "./shard.ts";
import type { StoreAnswer, StoreReply } from "./store-connection.ts";

/** The time that a store gets for each lookup that it has been sent, in addition to `failoverMs`. */
const MS_PER_LOOKUP = 0.1;

/** A store that responds sooner than this without a new block is not holding requests. */
const MIN_HOLD_MS = 1_000;

/** The outcome of a query at a replica. A replica that is unreachable or misconfigured has the status `unknown`. */
export type ReplicaAnswer = StoreAnswer | { readonly status: "overloaded" };

/** A router's view of one store: its health, its height and the work that it has not finished. */
export class Replica {
  readonly shard: Shard;
  /** The total cost of the queries that are assigned to the store and have not finished. */
  outstandingCost = 0;
  readonly #metrics: RouterMetrics;
  readonly #log: Logger;
  #health: "up" | "notReady" | "down" = "up";
  #responderId = "";
  #blockCount: bigint | undefined;
  #partitions = 1;
  #requestLimit: number | undefined;
  #reportedBlocks: BlockRange | undefined;
  /** The timer that marks the store as down. It is defined while a probe is pending. */
  #probeTimer: NodeJS.Timeout | undefined;
  #isFollowing = false;

  constructor(shard: Shard, metrics: RouterMetrics, log: Logger) {
    this.shard = shard;
    this.#metrics = metrics;
    this.#log = log;
  }

  /** The store's state at the last contact. A new store is assumed to be up. */
  get health(): "up" | "notReady" | "down" {
    return this.#health;
  }

  /** The store's responder id, which is empty until its first response. */
  get responderId(): string {
    return this.#responderId;
  }

  /** The range that the store last reported, or else the one that the operator specified, if any. */
  get blocks(): BlockRange | undefined {
    return this.#reportedBlocks ?? (this.shard.isRangeExplicit ? this.shard.blocks : undefined);
  }

  /** The key that the store shares with its replicas. A store whose range is unknown has a unique key. */
  get groupKey(): string {
    const { blocks } = this;
    return blocks === undefined ? `store ${this.shard.name}` : formatShardBlocks(blocks);
  }

  /** The height that the store last reported. */
  get blockCount(): bigint {
    return this.#blockCount ?? 0n;
  }

  /** Whether the store's last response included its height. The reference's stores do not report one. */
  get hasHeight(): boolean {
    return this.#blockCount !== undefined;
  }

  /** The number of partitions that the store last reported. */
  get partitions(): number {
    return this.#partitions;
  }

  /** The maximum number of lookups per query, if the store's last response stated one. */
  get requestLimit(): number | undefined {
    return this.#requestLimit;
  }

  /** Returns the milliseconds for which the store may stay silent, allowing for its outstanding work. */
  timeLimit(failoverMs: number): number {
    return failoverMs + this.outstandingCost * MS_PER_LOOKUP;
  }

  /** Sends a query to the store and returns the outcome. Throws only if the signal is aborted. */
  async query(messages: readonly NonceMessage[], cost: number, signal?: AbortSignal): Promise<ReplicaAnswer> {
    const { name, store } = this.shard;
    const started = performance.now();
    this.outstandingCost += cost;
    try {
      const answer = this.#observe(await store.query(messages, signal));
      this.#metrics.store(name, answer.status === "success" ? "ok" : answer.status, started);
      return answer;
    } catch (error) {
      if (signal?.aborted) throw error;
      this.#metrics.store(name, Code[ConnectError.from(error).code], started);
      return this.#observeFailure(error);
    } finally {
      this.outstandingCost -= cost;
    }
  }

  /**
   * Refreshes the store's health and height with a request that contains no query. Marks the store as down if it stays
   * silent beyond its time limit while that request is pending. Never throws.
   */
  async probe(failoverMs: number): Promise<void> {
    if (this.#probeTimer !== undefined) return;
    this.#probeTimer = setTimeout(
      () => this.markDown("a store is not responding to health probes"),
      this.timeLimit(failoverMs),
    ).unref();
    try {
      this.#observe(await this.shard.store.query([]));
      void this.#follow();
    } catch (error) {
      this.#observeFailure(error);
    } finally {
      clearTimeout(this.#probeTimer);
      this.#probeTimer = undefined;
    }
  }

  /** Keeps the store's height current between probes, for as long as the store holds requests. Never throws. */
  async #follow(): Promise<void> {
    const { store } = this.shard;
    if (this.#isFollowing || store.waitForBlock === undefined) return;
    this.#isFollowing = true;
    try {
      while (this.#health === "up" && this.hasHeight) {
        const known = this.blockCount;
        const started = performance.now();
        const blockCount = await store.waitForBlock(known);
        if (blockCount > this.blockCount) this.#blockCount = blockCount;
        if (blockCount <= known && performance.now() - started < MIN_HOLD_MS) return;
      }
    } catch {
      // Probes still report the height and the health, and the next one retries.
    } finally {
      this.#isFollowing = false;
    }
  }

  /** Marks the store as down until its next response. Each outage is logged once. */
  markDown(problem: string, details: object = {}): void {
    if (this.#health !== "down") this.#log.warn({ store: this.shard.name, ...details }, problem);
    this.#health = "down";
  }

  #observe({
    answer,
    responderId,
    blocks,
    headerBlocks,
    blockCount,
    partitions = 1,
    requestLimit,
  }: StoreReply): ReplicaAnswer {
    this.#probeTimer?.refresh();
    const [has, wanted] = [
      formatShardBlocks(blocks ?? this.shard.blocks),
      formatShardBlocks(this.shard.blocks),
    ];
    if (this.shard.isRangeExplicit && has !== wanted) {
      this.markDown(
        "a store's block range does not match its shard, so the router does not use it; configure the same range for both",
        { has, wanted },
      );
      return { status: "unknown" };
    }
    this.#responderId = responderId;
    this.#blockCount = blockCount;
    this.#partitions = partitions;
    this.#requestLimit = requestLimit;
    this.#reportedBlocks = blocks ?? headerBlocks;
    if (answer.status === "unknown") this.markDown("a store failed to process a query");
    else {
      if (this.#health === "down") this.#log.info({ store: this.shard.name }, "a store is reachable again");
      this.#health = answer.status === "notReady" ? "notReady" : "up";
    }
    return answer;
  }

  #observeFailure(error: unknown): ReplicaAnswer {
    if (ConnectError.from(error).code === Code.ResourceExhausted) return { status: "overloaded" };
    this.markDown(
      "cannot reach a store, so its blocks are unavailable unless it has a replica; repair it, or remove it from --shard-uris",
      { err: error },
    );
    return { status: "unknown" };
  }
}
