import type { CallOptions } from "@mobilecoin-ts/fog/client";
import { abortable, type Clock, pause } from "@mobilecoin-ts/runtime";
import type { ConsensusConnection, LastBlockInfo } from "../consensus-connection.ts";
import type { Endpoint, Service } from "./service.ts";

/** How long callers wait for a node. Its query continues in the background, and a late response counts next time. */
const WAIT_MS = 1_000;
/** How long a node's response counts while its next query is pending. */
const MAX_AGE_MS = 10_000;

type Node = Endpoint<ConsensusConnection>;

interface Query {
  readonly response: Promise<LastBlockInfo>;
  /** Resolves when the query has finished, or has been pending for `WAIT_MS`. */
  readonly waited: Promise<void>;
}

/** Compares the heights of all consensus nodes, so that no single node can hide a block or invent one. */
export class NodeComparison {
  readonly #nodes: Service<ConsensusConnection>;
  readonly #clock: Clock;
  readonly #pending = new Map<Node, Query>();
  readonly #reports = new Map<Node, { readonly info: LastBlockInfo; readonly at: number }>();

  constructor(nodes: Service<ConsensusConnection>, clock: Clock) {
    this.#nodes = nodes;
    this.#clock = clock;
  }

  /**
   * Returns the highest block that at least two nodes have, or the latest block of the only node that responds. If the
   * preferred node lacks that block, later calls go to a node that has it. Throws the same errors as `Service.read`.
   */
  async lastBlockInfo({ signal }: CallOptions = {}): Promise<LastBlockInfo> {
    const [preferred] = await Promise.all([
      this.#nodes.read((_, node) => abortable(this.#query(node).response, signal), { signal, hedged: true }),
      abortable(this.#queryAll(), signal),
    ]);
    const [highest, confirmed = highest] = [...this.#reports]
      .filter(([, { at }]) => this.#clock.now() - at <= MAX_AGE_MS)
      .sort(([, a], [, b]) => Number(b.info.blockIndex - a.info.blockIndex));
    if (confirmed === undefined) return preferred;
    const [node, { info }] = confirmed;
    if (info.blockIndex === preferred.blockIndex) return preferred;
    if (info.blockIndex > preferred.blockIndex) this.#nodes.prefer(node);
    return info;
  }

  async #queryAll(): Promise<void> {
    const available = this.#nodes.endpoints.filter(({ health }) => health.busyMs === 0);
    await Promise.all(available.map((node) => this.#query(node).waited));
  }

  /** Returns the node's pending query, or starts one. A hung node therefore delays callers only once per timeout. */
  #query(node: Node): Query {
    const pending = this.#pending.get(node);
    if (pending !== undefined) return pending;
    const finished = new AbortController();
    const query = {
      response: node.client.lastBlockInfo(),
      waited: pause(this.#clock, WAIT_MS, finished.signal),
    };
    const finish = (info?: LastBlockInfo) => {
      if (info === undefined) this.#reports.delete(node);
      else this.#reports.set(node, { info, at: this.#clock.now() });
      this.#pending.delete(node);
      finished.abort();
    };
    query.response.then(finish, () => finish());
    this.#pending.set(node, query);
    return query;
  }
}
