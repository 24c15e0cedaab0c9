import { Code, ConnectError } from "@connectrpc/connect";
import type { AcceptedHandshake, AttestedMessage, NonceMessage } from "@mobilecoin-ts/attestation";
import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import type { OpenedQuery, ShardReply } from "../calls/index.ts";
import { ShardError } from "../error.ts";
import { formatShardBlocks } from "../shard-blocks.ts";
import { type ClientQueries, clientErrorOf, invalidQuery } from "./client-queries.ts";
import { QueryQueue, queryCost } from "./query-queue.ts";
import { checkHeight, isCovered, measureCoverage } from "./range-coverage.ts";
import { Replica, type ReplicaAnswer } from "./replica.ts";
import { ReplicaSet } from "./replica-set.ts";
import { RouterMetrics } from "./router-metrics.ts";
import { type RouterLedger, RouterStatus } from "./router-status.ts";
import type { Shard } from "./shard.ts";
import type { ShardEnclave } from "./store-connection.ts";
import { StoreSessions } from "./store-sessions.ts";

const DEFAULT_TRIES = 3;
const DEFAULT_FAILOVER_MS = 2_000;
const DEFAULT_PROBE_INTERVAL_MS = 1_000;

/** The number of handshakes that one query may need with each store. They do not count as store failures. */
const HANDSHAKES_PER_STORE = 2;

export interface ShardRouterOptions {
  readonly enclave: Pick<
    ShardEnclave,
    "clientAccept" | "openQueryFor" | "repeatQueryFor" | "collate" | "backendInit" | "backendConnect"
  >;
  /** The stores. Those that report the same block range are replicas of each other. */
  readonly shards: readonly Shard[];
  /** The number of attempts for a query to a store that fails to respond. Defaults to 3. */
  readonly tries?: number;
  /** The time after which a query moves from a silent store to a healthy replica. Defaults to 2000 ms. */
  readonly failoverMs?: number;
  /** The interval at which stores are asked for their health and height. Defaults to 1000 ms. */
  readonly probeIntervalMs?: number;
  /** The size of one lookup in a query, from which the query's cost is estimated. Defaults to 18 bytes. */
  readonly bytesPerLookup?: number;
  /**
   * Returns the number of blocks in the ledger, or 0 if that is unknown. Specify it if a stale response would harm
   * clients: queries then fail with UNAVAILABLE if a needed range is not ready, is missing or lags far behind.
   */
  readonly ledgerHeight?: () => bigint;
  /** @internal The ledger that `ledgerHeight` reads, on which the router's status also depends. */
  readonly ledger?: RouterLedger;
  /** The metric name prefix, such as `fog_view`. */
  readonly service: string;
  readonly metrics: MetricsRegistry;
  readonly log: Logger;
}

/** A client's query after the router's enclave has decrypted it. */
interface RoutedQuery {
  readonly sealedQuery: Uint8Array;
  readonly cost: number;
  readonly signal: AbortSignal | undefined;
}

/** A query that is encrypted for one replica. */
interface Attempt {
  readonly replica: Replica;
  readonly messages: readonly NonceMessage[];
  /** The number of handshakes that had completed when the query was encrypted. */
  readonly sessionCount: number;
}

/** The outcome of a query for one block range, and the replica that was tried last. */
interface RangeOutcome {
  readonly replica: Replica;
  readonly reply: ShardReply;
  readonly isUnreachable: boolean;
  /** Whether the router gave up early, because the range was down and other stores seemed to cover it. */
  readonly isSkipped?: boolean;
}

/**
 * Sends each client query to one replica of every block range, and has the enclave combine their replies (06 section
 * 2.17.2, 07 section 2.9.3). Every range receives every query, regardless of which one has the result. Ranges that are
 * not ready are reported to the enclave, not skipped, and so are unreachable ranges that the others make unnecessary.
 * With the `ledgerHeight` option, a needed range that is not ready fails the query instead.
 */
export class ShardRouter implements ClientQueries {
  readonly #options: ShardRouterOptions;
  readonly #sessions: StoreSessions;
  readonly #metrics: RouterMetrics;
  readonly #queue: QueryQueue;
  readonly #status: RouterStatus;
  readonly #probes: NodeJS.Timeout;
  readonly #replicas: Replica[] = [];
  #ranges: readonly ReplicaSet[] = [];
  /** The group keys from which `#ranges` was built. */
  #groupKeys: readonly string[] = [];
  /** The number of replicas of the range that has the fewest, which limits the throughput. */
  #redundancy = 1;
  /** The smallest number of partitions in any store that is up, or 1 if none is. */
  #partitions = 1;

  /** @throws ShardError `KnownShard` */
  constructor(options: ShardRouterOptions) {
    const { enclave, shards, service, metrics, probeIntervalMs = DEFAULT_PROBE_INTERVAL_MS } = options;
    this.#options = options;
    this.#sessions = new StoreSessions(enclave);
    this.#metrics = new RouterMetrics(metrics, service);
    this.#status = new RouterStatus(options.ledger);
    this.#queue = new QueryQueue({
      service,
      metrics,
      workers: () => this.#redundancy,
      partitions: () => this.#partitions,
    });
    for (const shard of shards) this.add(shard);
    this.#probes = setInterval(() => {
      const ranges = this.#regroup();
      // Notice that the router has caught up, even if nothing reads its status.
      this.#status.update(ranges);
      for (const range of ranges) range.probe(this.#failoverMs);
    }, probeIntervalMs).unref();
  }

  /** @internal The router's position on the chain, or undefined if it is ready but its stores report no heights. */
  get chainStatus(): ChainStatus | undefined {
    return this.#status.update(this.#regroup());
  }

  /** @internal Like `chainStatus`, but counts only the blocks that a query finds regardless of the replicas it uses. */
  get waitStatus(): ChainStatus | undefined {
    const status = this.chainStatus;
    const { height } = measureCoverage(this.#ranges.flatMap(({ slowestChoice }) => slowestChoice ?? []));
    return status !== undefined && height < status.servedBlocks
      ? { ...status, servedBlocks: height }
      : status;
  }

  /**
   * @internal The lowest limit of lookups per query among the stores, or undefined unless each has stated one. A store that
   * is down counts too, because a query can reach it as soon as it is back.
   */
  get requestLimit(): number | undefined {
    const limits = this.#replicas.flatMap(({ requestLimit }) => requestLimit ?? []);
    return limits.length === 0 || limits.length < this.#replicas.length ? undefined : Math.min(...limits);
  }

  /** Adds a store, either for a new block range or as a replica. @throws ShardError `KnownShard` */
  add(shard: Shard): void {
    if (this.#replicas.some((replica) => replica.shard.name === shard.name)) {
      throw new ShardError("KnownShard", `store ${shard.name} is already a shard of this router`);
    }
    const { log } = this.#options;
    const blocks = formatShardBlocks(shard.blocks);
    this.#replicas.push(new Replica(shard, this.#metrics, log));
    this.#regroup();
    log.info({ shard: shard.name, blocks }, "shard added");
  }

  accept(request: Uint8Array): Promise<AcceptedHandshake> {
    this.#metrics.client();
    return this.#queue.handshake(() => this.#options.enclave.clientAccept(request));
  }

  async query(query: AttestedMessage, signal?: AbortSignal, timeoutMs?: number): Promise<AttestedMessage> {
    const cost = queryCost(query, this.#options.bytesPerLookup);
    try {
      return await this.#queue.query(cost, { signal, timeoutMs }, () => this.#route(query, cost, signal));
    } catch (error) {
      throw clientErrorOf(error);
    }
  }

  async close(): Promise<void> {
    clearInterval(this.#probes);
    await Promise.all(this.#replicas.map(({ shard }) => shard.store.close()));
  }

  get #failoverMs(): number {
    return this.#options.failoverMs ?? DEFAULT_FAILOVER_MS;
  }

  /** Returns the replica sets, after rebuilding them if a store was added or has reported a different range. */
  #regroup(): readonly ReplicaSet[] {
    const keys = this.#replicas.map(({ groupKey }) => groupKey);
    if (keys.every((key, i) => key === this.#groupKeys[i])) return this.#ranges;
    this.#groupKeys = keys;
    const groups = Map.groupBy(this.#replicas, ({ groupKey }) => groupKey);
    this.#ranges = Array.from(groups.values(), (replicas) => new ReplicaSet(replicas));
    this.#redundancy = Math.min(...this.#ranges.map(({ replicas }) => replicas.length));
    const up = this.#ranges.flatMap(({ replicas }) => replicas.filter(({ health }) => health === "up"));
    this.#partitions = up.length === 0 ? 1 : Math.min(...up.map(({ partitions }) => partitions));
    return this.#ranges;
  }

  async #route(
    query: AttestedMessage,
    cost: number,
    signal: AbortSignal | undefined,
  ): Promise<AttestedMessage> {
    const { enclave, ledgerHeight } = this.#options;
    const ranges = this.#regroup();
    const chosen = ranges.map((range) => range.choose()!);
    const sessionCount = this.#sessions.count;
    let opened: OpenedQuery;
    // Reserve the replicas during encryption, so that a burst of queries does not all choose the same one.
    for (const replica of chosen) replica.outstandingCost += cost;
    try {
      opened = await enclave.openQueryFor({
        query,
        responderIds: chosen.map(({ responderId }) => responderId),
      });
    } finally {
      for (const replica of chosen) replica.outstandingCost -= cost;
    }
    const { sealedQuery, stores } = opened;
    const started = performance.now();
    const routed = { sealedQuery, cost, signal };
    const firstOutcomes = await Promise.all(
      ranges.map((range, i) =>
        this.#queryRange(range, routed, {
          replica: chosen[i]!,
          messages: stores[i]?.messages ?? [],
          sessionCount,
        }),
      ),
    );
    // The stores that covered a skipped range may have failed during this query, and the range may be back.
    const outcomes = await Promise.all(
      firstOutcomes.map(async (outcome, i) =>
        outcome.isSkipped && !isCovered(listResponders(firstOutcomes), outcome.replica.blocks)
          ? this.#queryRange(ranges[i]!, routed, await this.#encryptFor(outcome.replica, routed))
          : outcome,
      ),
    );
    const responders = listResponders(outcomes);
    const missing = outcomes.filter(
      ({ replica, reply }) => reply.reply === undefined && !isCovered(responders, replica.blocks),
    );
    if (missing.some(({ isUnreachable }) => isUnreachable)) {
      throw new ConnectError("a store did not respond", Code.Internal);
    }
    this.#metrics.query(started);
    if (responders.length === 0) {
      throw new ConnectError("no store is ready yet", Code.Unavailable);
    }
    if (ledgerHeight !== undefined) {
      if (missing[0] !== undefined) {
        const blocks = formatShardBlocks(missing[0].reply.blocks);
        throw new ConnectError(`no store for block range ${blocks} is ready; retry later`, Code.Unavailable);
      }
      checkHeight(responders, ledgerHeight());
    }
    return enclave.collate({ sealedQuery, replies: outcomes.map(({ reply }) => reply) });
  }

  /** Queries the replicas of a range until one succeeds. After all have failed, it starts over, up to `tries` times. */
  async #queryRange(range: ReplicaSet, query: RoutedQuery, first: Attempt): Promise<RangeOutcome> {
    const renewed: Replica[] = [];
    /** The status of each replica that has failed in the current pass. */
    const failed = new Map<Replica, ReplicaAnswer["status"]>();
    let passesLeft = this.#options.tries ?? DEFAULT_TRIES;
    for (let attempt = first; ;) {
      const { replica, messages, sessionCount } = attempt;
      const outcome = (reply: ShardReply["reply"], isUnreachable = false): RangeOutcome => ({
        replica,
        reply: { blocks: replica.blocks ?? replica.shard.blocks, responderId: replica.responderId, reply },
        isUnreachable,
      });
      const isUnneeded = (): boolean => this.#isCoveredByOthers(range, replica);
      // Probes notice when the store is back.
      if (range.replicas.every(({ health }) => health === "down") && isUnneeded())
        return { ...outcome(undefined, true), isSkipped: true };
      const hasFallback = (): boolean =>
        isUnneeded() ||
        range.replicas.some((other) => other !== replica && other.health === "up" && !failed.has(other));
      const answer = await this.#withFailover(
        replica,
        hasFallback,
        replica.query(messages, query.cost, query.signal),
      );
      if (answer?.status === "success") return outcome(answer.reply);
      if (answer?.status === "invalidArgument") throw invalidQuery();
      query.signal?.throwIfAborted();

      const handshakes = renewed.filter((other) => other === replica).length;
      if (answer?.status === "authenticationError" && handshakes < HANDSHAKES_PER_STORE) {
        renewed.push(replica);
        const isConnected = await this.#withFailover(
          replica,
          hasFallback,
          this.#renewSession(replica, sessionCount),
        );
        if (isConnected !== true) failed.set(replica, "unknown");
      } else failed.set(replica, answer?.status ?? "unknown");

      let next = range.choose(failed);
      const statuses = [...failed.values()];
      if (statuses.includes("overloaded") && next?.health !== "up") {
        throw new ConnectError("the stores are overloaded; retry later", Code.Unavailable);
      }
      if (next === undefined) {
        passesLeft -= 1;
        if (statuses.every((status) => status === "notReady") || passesLeft <= 0) {
          return outcome(undefined, !statuses.includes("notReady"));
        }
        failed.clear();
        next = range.choose()!;
      }
      this.#metrics.retry();
      attempt = await this.#encryptFor(next, query);
    }
  }

  /** Returns whether the healthy stores of other ranges make a store unnecessary. */
  #isCoveredByOthers(range: ReplicaSet, { blocks }: Replica): boolean {
    const others = this.#replicas.filter((other) => other.health === "up" && !range.replicas.includes(other));
    return isCovered(others, blocks);
  }

  async #encryptFor(replica: Replica, { sealedQuery }: RoutedQuery): Promise<Attempt> {
    const sessionCount = this.#sessions.count;
    const { messages } = await this.#options.enclave.repeatQueryFor({
      sealedQuery,
      responderId: replica.responderId,
    });
    return { replica, messages, sessionCount };
  }

  /**
   * Waits for a request to a replica. If another replica can take over and this one stays silent for too long, marks
   * it as down and returns undefined.
   */
  #withFailover<T>(
    replica: Replica,
    hasFallback: () => boolean,
    request: Promise<T>,
  ): Promise<T | undefined> {
    return new Promise((resolve, reject) => {
      const timer = setInterval(() => {
        if (!hasFallback()) return;
        clearInterval(timer);
        replica.markDown("a store is not responding; using a replica");
        resolve(undefined);
      }, replica.timeLimit(this.#failoverMs));
      request.then(resolve, reject).finally(() => clearInterval(timer));
    });
  }

  /** Establishes a session with a store, and returns whether that succeeded. */
  async #renewSession(replica: Replica, since: number): Promise<boolean> {
    const { responderId, shard } = replica;
    try {
      await this.#sessions.renew(responderId, shard.store, since);
      return true;
    } catch (error) {
      replica.markDown(
        "cannot establish a session with a store; compare its --client-responder-id and enclave version with those that the router expects",
        { responderId, err: error },
      );
      return false;
    }
  }
}

function listResponders(outcomes: readonly RangeOutcome[]): Replica[] {
  return outcomes.flatMap(({ replica, reply }) => (reply.reply === undefined ? [] : [replica]));
}
