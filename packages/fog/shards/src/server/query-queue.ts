import { Code, ConnectError } from "@connectrpc/connect";
import type { AttestedMessage } from "@mobilecoin-ts/attestation";
import type { Counter, MetricsRegistry } from "@mobilecoin-ts/service";

// Costs are measured in map lookups, which take a few tens of microseconds each.

/** The total cost of the admitted queries per worker, which is about half a second of work. */
const CAPACITY = 20_000;

/**
 * The maximum cost charged for one query. It lets the largest query be admitted, and leaves room for small queries
 * behind two such queries.
 */
const MAX_COST = 0.4 * CAPACITY;

/** The cost of decrypting, encrypting and transporting a query of any size. */
const BASE_COST = 8;

const HANDSHAKE_COST = 40;

/**
 * Handshakes are admitted only into the first half of the queue. Clients attest again after a rejected query, so in
 * an overload they are then turned away before they cost the enclave anything.
 */
const HANDSHAKE_CAPACITY = CAPACITY / 2;

/** The cost that a worker receives in advance so that it is never idle. This work can no longer be canceled. */
const PIPELINE_COST = 1024;
const MIN_PIPELINE_LENGTH = 2;

/**
 * The pipeline cost per partition of a partitioned map. It covers between two and three full batches, so the next
 * batch is ready when one finishes.
 */
const PARTITION_PIPELINE_COST = 4096;

/** The number of partitions beyond which the enclave's main thread limits throughput. */
const MAX_PARALLELISM = 4;

/** The maximum number of running requests, which is below the enclave's limit on pending calls. */
const MAX_PIPELINE_LENGTH = 2048;

/** The size of one search key in a Fog view query, which is the smallest lookup of any service. */
const DEFAULT_BYTES_PER_LOOKUP = 18;

/** Returns a query's cost, which the host estimates from the size of the encrypted message. */
export function queryCost(
  { aad, data }: Pick<AttestedMessage, "aad" | "data">,
  bytesPerLookup: number = DEFAULT_BYTES_PER_LOOKUP,
): number {
  return BASE_COST + Math.ceil((aad.length + data.length) / bytesPerLookup);
}

/** The caller's interest in a query. */
export interface Caller {
  readonly signal?: AbortSignal | undefined;
  /** The time left until the caller's deadline, in milliseconds. */
  readonly timeoutMs?: number | undefined;
}

export interface QueryQueueOptions {
  /** Returns the number of workers, such as replicas, that share the queue's work. Defaults to one. */
  readonly workers?: () => number;
  /** Returns the number of partitions in each worker's map. Defaults to one. */
  readonly partitions?: () => number;
  /** The status of a rejection. Defaults to UNAVAILABLE, which wallets retry. */
  readonly overloadCode?: Code;
  /** The metric name prefix, such as `fog_view`. */
  readonly service: string;
  readonly metrics: MetricsRegistry;
}

interface Waiting {
  readonly start: () => void;
}

/**
 * A bounded first-in, first-out queue in front of an enclave. It admits queries by cost, and drops those whose callers
 * no longer wait for them.
 *
 * A dropped query is not decrypted, so its session still expects that query's nonce. A proxy can therefore resend the
 * same message. Any later message fails with PERMISSION_DENIED, which makes the client attest again.
 */
export class QueryQueue {
  readonly #options: QueryQueueOptions;
  readonly #dropped: Counter<"reason">;
  readonly #waiting = new Set<Waiting>();
  #admittedCost = 0;
  #runningCost = 0;
  #running = 0;

  constructor(options: QueryQueueOptions) {
    this.#options = options;
    this.#dropped = options.metrics.counter({
      name: `${options.service}_dropped_requests`,
      help: "Number of queries and handshakes that were dropped before they reached the enclave, by reason: `overloaded`, `canceled` or `expired`",
      labels: ["reason"],
    });
  }

  /**
   * Runs a query in its turn and returns the result.
   *
   * @throws ConnectError `overloadCode` if the queue is full or the query has waited for half of its timeout, or
   * CANCELLED if the caller cancels it before it starts.
   */
  query<T>(cost: number, caller: Caller, work: () => Promise<T>): Promise<T> {
    return this.#run(Math.min(cost, MAX_COST), CAPACITY, caller, work);
  }

  /** Runs a handshake in its turn. @throws ConnectError `overloadCode` if the queue is more than half full. */
  handshake<T>(work: () => Promise<T>): Promise<T> {
    return this.#run(HANDSHAKE_COST, HANDSHAKE_CAPACITY, {}, work);
  }

  get #workers(): number {
    return (this.#options.workers?.() ?? 1) * this.#parallelism;
  }

  get #parallelism(): number {
    return Math.min(this.#options.partitions?.() ?? 1, MAX_PARALLELISM);
  }

  #run<T>(cost: number, capacity: number, { signal, timeoutMs }: Caller, work: () => Promise<T>): Promise<T> {
    if (signal?.aborted) return Promise.reject(this.#drop("canceled"));
    if (this.#admittedCost + cost > capacity * this.#workers) return Promise.reject(this.#drop("overloaded"));
    this.#admittedCost += cost;
    if (this.#waiting.size === 0 && this.#hasRoom()) return this.#execute(cost, work);
    // A query that starts just before its deadline would finish after it, so it must start in the first half.
    const startBy = performance.now() + (timeoutMs ?? Number.POSITIVE_INFINITY) / 2;
    return new Promise((resolve, reject) => {
      const drop = (reason: "canceled" | "expired"): void => {
        this.#waiting.delete(waiting);
        this.#admittedCost -= cost;
        reject(this.#drop(reason));
      };
      const onAbort = (): void => drop("canceled");
      const waiting: Waiting = {
        start: () => {
          signal?.removeEventListener("abort", onAbort);
          if (performance.now() > startBy) drop("expired");
          else resolve(this.#execute(cost, work));
        },
      };
      signal?.addEventListener("abort", onAbort, { once: true });
      this.#waiting.add(waiting);
    });
  }

  #hasRoom(): boolean {
    if (this.#running >= MAX_PIPELINE_LENGTH) return false;
    const workers = this.#workers;
    const pipelineCost = this.#parallelism === 1 ? PIPELINE_COST : PARTITION_PIPELINE_COST;
    return this.#running < MIN_PIPELINE_LENGTH * workers || this.#runningCost < pipelineCost * workers;
  }

  async #execute<T>(cost: number, work: () => Promise<T>): Promise<T> {
    this.#running += 1;
    this.#runningCost += cost;
    try {
      return await work();
    } finally {
      this.#running -= 1;
      this.#runningCost -= cost;
      this.#admittedCost -= cost;
      for (const waiting of this.#waiting) {
        if (!this.#hasRoom()) break;
        this.#waiting.delete(waiting);
        waiting.start();
      }
    }
  }

  #drop(reason: "overloaded" | "canceled" | "expired"): ConnectError {
    const { overloadCode = Code.Unavailable } = this.#options;
    this.#dropped.inc({ reason });
    return reason === "canceled"
      ? new ConnectError("the query was canceled before it started", Code.Canceled)
      : new ConnectError("the server is overloaded; retry later", overloadCode);
  }
}
