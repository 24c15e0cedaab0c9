import type { CallOptions } from "@mobilecoin-ts/fog/client";
import { abortable, type Clock, pause } from "@mobilecoin-ts/runtime";
import type { ConsensusConnection, LastBlockInfo } from "../network/consensus-connection.ts";
import type { Endpoint, Service } from "./service.ts";

/** How long callers wait for a node. Its query continues in the background, and a late response counts next time. */
const WAIT_MS = 1_000;
/** How long a node's response counts while its next query is pending. */
const MAX_AGE_MS = 10_000;

type Node = Endpoint<ConsensusConnection>;

interface Report {
  readonly node: Node;
  readonly info: LastBlockInfo;
  /** When the response arrived. */
  readonly at: number;
}

interface Query {
  readonly response: Promise<Report>;
  /** Resolves when the query has finished, or has been pending for `WAIT_MS`. */
  readonly waited: Promise<void>;
}

/** Compares consensus nodes, so that no single node can hide a block, invent one, or misreport the rules. */
export class NodeComparison {
  readonly #nodes: Service<ConsensusConnection>;
  readonly #clock: Clock;
  readonly #sampleSize: number;
  readonly #pending = new Map<Node, Query>();
  readonly #reports = new Map<Node, Report>();

  /** @param sampleSize How many nodes to query. The same nodes are used until one of them fails. Defaults to all. */
  constructor(nodes: Service<ConsensusConnection>, clock: Clock, sampleSize = nodes.endpoints.length) {
    this.#sampleSize = sampleSize;
    this.#nodes = nodes;
    this.#clock = clock;
  }

  /**
   * Returns the highest block that at least two nodes have, or the latest block of the only node that responds, with
   * the block version and fees that most nodes report. If the preferred node fails, disagrees or lacks that block, later
   * calls go to a better node. If no node responds, throws the same errors as `Service.read`.
   */
  async lastBlockInfo({ signal }: CallOptions = {}): Promise<LastBlockInfo> {
    const queries = this.#chooseNodes().map((node) => this.#query(node));
    const preferred = this.#nodes.read((_, node) => abortable(this.#query(node).response, signal), {
      signal,
      hedged: true,
    });
    const anyResponse = preferred.catch((error: unknown) =>
      Promise.any(queries.map(({ response }) => response)).catch(() => Promise.reject(error)),
    );
    const [first] = await abortable(
      Promise.all([anyResponse, ...queries.map(({ waited }) => waited)]),
      signal,
    );
    const current = await preferred.then(
      ({ node }) => node,
      () => undefined,
    );
    const reports = this.#listReports();
    const [highest = first, confirmed = highest] = reports;
    const { blockIndex } = confirmed.info;
    const votes = ({ info }: Report) => reports.filter((other) => hasSameRules(info, other.info)).length;
    const hasBlock = ({ info }: Report) => Number(info.blockIndex >= blockIndex);
    const [best = first] = [...reports].sort(
      (a, b) =>
        votes(b) - votes(a) ||
        hasBlock(b) - hasBlock(a) ||
        Number(b.node === current) - Number(a.node === current) ||
        Number(b === confirmed) - Number(a === confirmed),
    );
    if (best.node !== current) this.#nodes.prefer(best.node);
    return { ...best.info, blockIndex };
  }

  /**
   * Returns the highest block count that a majority of the nodes may have, according to their recent responses. At least
   * half of the nodes must have responded, so that every majority includes one of them. Otherwise, returns undefined.
   *
   * @param hasQuorum Whether a quorum is known to be reachable, in which case any number of responses is enough.
   */
  findQuorumBlockCount(hasQuorum = false): bigint | undefined {
    const reports = this.#listReports().reverse();
    const half = this.#nodes.endpoints.length / 2;
    if (reports.length < half && !hasQuorum) return undefined;
    const report = reports[Math.floor(half)] ?? reports.at(-1);
    return report && report.info.blockIndex + 1n;
  }

  #chooseNodes(): readonly Node[] {
    const available = this.#nodes.endpoints.filter(({ health }) => health.busyMs === 0);
    if (available.length <= this.#sampleSize) return available;
    const rank = ({ health }: Node) => (health.isGood ? 0 : health.expectedMs);
    return available.sort((a, b) => rank(a) - rank(b)).slice(0, this.#sampleSize);
  }

  /** Returns the recent responses, with the highest block first. */
  #listReports(): Report[] {
    return [...this.#reports.values()]
      .filter(({ at }) => this.#clock.now() - at <= MAX_AGE_MS)
      .sort((a, b) => Number(b.info.blockIndex - a.info.blockIndex));
  }

  /** Returns the node's pending query, or starts one. A hung node therefore delays callers only once per timeout. */
  #query(node: Node): Query {
    const pending = this.#pending.get(node);
    if (pending !== undefined) return pending;
    const finished = new AbortController();
    const query = {
      response: node.client.lastBlockInfo().then((info) => ({ node, info, at: this.#clock.now() })),
      waited: pause(this.#clock, WAIT_MS, finished.signal),
    };
    const finish = (report?: Report) => {
      if (report === undefined) this.#reports.delete(node);
      else this.#reports.set(node, report);
      this.#pending.delete(node);
      finished.abort();
    };
    query.response.then(finish, () => finish());
    this.#pending.set(node, query);
    return query;
  }
}

/** Returns whether two nodes report the same block version and minimum fees. */
function hasSameRules(a: LastBlockInfo, b: LastBlockInfo): boolean {
  return (
    a.blockVersion === b.blockVersion &&
    a.minimumFees.size === b.minimumFees.size &&
    [...a.minimumFees].every(([tokenId, fee]) => b.minimumFees.get(tokenId) === fee)
  );
}
