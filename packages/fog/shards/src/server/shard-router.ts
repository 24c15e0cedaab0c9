import { Code, ConnectError } from "@connectrpc/connect";
import type { AcceptedHandshake, AttestedMessage, NonceMessage } from "@mobilecoin-ts/attestation";
import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import type { OpenedQuery, ShardReply } from "../calls/index.ts";
import { ShardError } from "../error.ts";
import { formatShardBlocks } from "../shard-blocks.ts";
import { type ClientQueries, invalidQuery, refusalOf } from "./client-queries.ts";
import { RouterMetrics } from "./router-metrics.ts";
import type { Shard } from "./shard.ts";
import type { ShardEnclave, StoreAnswer, StoreReply } from "./store-connection.ts";
import { StoreSessions } from "./store-sessions.ts";

const DEFAULT_TRIES = 3;
/** The number of extra attempts allowed for establishing sessions. These attempts do not count as store failures. */
const AUTHENTICATION_ROUNDS = 2;

export interface ShardRouterOptions {
  readonly enclave: Pick<
    ShardEnclave,
    "clientAccept" | "openQuery" | "repeatQuery" | "collate" | "backendInit" | "backendConnect"
  >;
  readonly shards: readonly Shard[];
  /** The number of attempts for a query to a store that fails to respond. Defaults to 3. */
  readonly tries?: number;
  /** The metric name prefix, such as `fog_view`. */
  readonly service: string;
  readonly metrics: MetricsRegistry;
  readonly log: Logger;
}

/** One store's response in one round. */
interface Answered {
  readonly shard: Shard;
  readonly answer: StoreAnswer;
  readonly responderId: string;
}

/**
 * Sends each client query to all shards and has the enclave combine their replies (06 section 2.17.2, 07 section
 * 2.9.3). Every shard receives every query, regardless of which one has the result. Shards that are not ready are
 * reported to the enclave, not skipped.
 */
export class ShardRouter implements ClientQueries {
  readonly #enclave: ShardRouterOptions["enclave"];
  readonly #sessions: StoreSessions;
  readonly #metrics: RouterMetrics;
  readonly #log: Logger;
  readonly #tries: number;
  /** The stores that were unreachable on the last attempt. Each outage is logged once. */
  readonly #silent = new Set<string>();
  #shards: readonly Shard[] = [];

  /** @throws ShardError `KnownShard` */
  constructor({ enclave, shards, tries = DEFAULT_TRIES, service, metrics, log }: ShardRouterOptions) {
    this.#tries = tries;
    this.#enclave = enclave;
    this.#sessions = new StoreSessions(enclave);
    this.#metrics = new RouterMetrics(metrics, service);
    this.#log = log;
    for (const shard of shards) this.add(shard);
  }

  /** Adds a shard, which receives all subsequent queries. @throws ShardError `KnownShard` */
  add(shard: Shard): void {
    if (this.#shards.some(({ name }) => name === shard.name)) {
      throw new ShardError("KnownShard", `store ${shard.name} is already a shard of this router`);
    }
    this.#shards = [...this.#shards, shard];
    this.#log.info({ shard: shard.name, blocks: formatShardBlocks(shard.blocks) }, "shard added");
  }

  accept(request: Uint8Array): Promise<AcceptedHandshake> {
    this.#metrics.client();
    return this.#enclave.clientAccept(request);
  }

  async query(query: AttestedMessage, signal?: AbortSignal): Promise<AttestedMessage> {
    const sessions = this.#sessions.count;
    try {
      const opened = await this.#enclave.openQuery(query);
      const replies = await this.#askAll(opened, sessions, signal);
      return await this.#enclave.collate({ sealedQuery: opened.sealedQuery, replies });
    } catch (error) {
      throw refusalOf(error);
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.#shards.map(({ store }) => store.close()));
  }

  async #askAll(
    { sealedQuery, messages }: OpenedQuery,
    sessions: number,
    signal: AbortSignal | undefined,
  ): Promise<readonly ShardReply[]> {
    const started = performance.now();
    const replies: ShardReply[] = [];
    const left = { tries: this.#tries, authenticationRounds: AUTHENTICATION_ROUNDS };
    let round = { shards: this.#shards, messages, sessions };
    while (round.shards.length > 0) {
      const answers = await Promise.all(
        round.shards.map((shard) => this.#ask(shard, round.messages, signal)),
      );
      const open: Answered[] = [];
      for (const answered of answers) {
        const { shard, answer, responderId } = answered;
        if (answer.status === "invalidArgument") throw invalidQuery();
        if (answer.status === "success" || answer.status === "notReady") {
          const reply = answer.status === "success" ? answer.reply : undefined;
          replies.push({ blocks: shard.blocks, responderId, reply });
        } else open.push(answered);
      }
      if (open.length === 0) break;
      signal?.throwIfAborted();

      const strangers = open.filter(({ answer }) => answer.status === "authenticationError");
      if (strangers.length > 0 && left.authenticationRounds > 0) left.authenticationRounds -= 1;
      else left.tries -= 1;
      if (left.tries === 0) {
        this.#log.debug({ stores: open.map(({ shard }) => shard.name) }, "stores did not respond to a query");
        throw new ConnectError("a store did not respond", Code.Internal);
      }
      this.#metrics.retry();
      await Promise.all(strangers.map((stranger) => this.#renewSession(stranger, round.sessions)));
      const nextSessions = this.#sessions.count;
      const next = await this.#enclave.repeatQuery(sealedQuery);
      round = { shards: open.map(({ shard }) => shard), messages: next.messages, sessions: nextSessions };
    }
    this.#metrics.query(started);
    if (replies.every(({ reply }) => reply === undefined)) {
      throw new ConnectError("no store is ready yet", Code.Unavailable);
    }
    return replies;
  }

  /** Queries one store. An unreachable store is treated like a store that failed, so the query is retried. */
  async #ask(
    shard: Shard,
    messages: readonly NonceMessage[],
    signal: AbortSignal | undefined,
  ): Promise<Answered> {
    const started = performance.now();
    let reply: StoreReply;
    try {
      reply = await shard.store.query(messages, signal);
    } catch (error) {
      // The client has canceled the request.
      if (signal?.aborted) throw error;
      this.#metrics.store(shard.name, Code[ConnectError.from(error).code], started);
      if (!this.#silent.has(shard.name)) {
        this.#log.warn(
          { store: shard.name, err: error },
          "cannot reach a store; queries will fail until it is reachable",
        );
      }
      this.#silent.add(shard.name);
      return { shard, answer: { status: "unknown" }, responderId: "" };
    }
    if (this.#silent.delete(shard.name)) this.#log.info({ store: shard.name }, "a store is reachable again");
    const { answer, responderId, blocks } = reply;
    this.#metrics.store(shard.name, answer.status === "success" ? "ok" : answer.status, started);
    const [has, wanted] = [formatShardBlocks(blocks ?? shard.blocks), formatShardBlocks(shard.blocks)];
    if (has !== wanted) {
      this.#log.error({ store: shard.name, has, wanted }, "a store's block range does not match its shard");
      throw new ConnectError("a store's block range does not match its shard", Code.Internal);
    }
    return { shard, answer, responderId };
  }

  /** Establishes a session with a store. A failure is only logged, and the store is retried while attempts remain. */
  async #renewSession({ shard, responderId }: Answered, since: number): Promise<void> {
    try {
      await this.#sessions.renew(responderId, shard.store, since);
    } catch (error) {
      this.#log.warn(
        { store: shard.name, responderId, err: error },
        "cannot establish a session with a store",
      );
    }
  }
}
