import { bytesToHex } from "@mobilecoin-ts/crypto";
import { LruMap, systemClock } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import type { KnownNode } from "./known-node.ts";

/** How long the nodes' responses are cached after they arrive, in milliseconds. */
const CACHE_TTL_MS = 1_000;
/** The maximum number of entries in the cache that maps block-signing keys to nodes. */
const MAX_SIGNERS = 256;

/** Caches the nodes' reported state, so that the polling rate does not depend on the number of clients. */
export class NodeStatusCache {
  readonly #fetchNodes: () => Promise<readonly KnownNode[]>;
  readonly #logger: Logger;
  readonly #bySigner = new LruMap<string>(MAX_SIGNERS);
  #last: Promise<readonly KnownNode[]> = Promise.resolve([]);
  /** The system time at which the cache expires, or infinity while a query is pending. */
  #expiresAt = 0;
  #blockCount: bigint | undefined;

  constructor(fetchNodes: () => Promise<readonly KnownNode[]>, logger: Logger) {
    this.#fetchNodes = fetchNodes;
    this.#logger = logger;
  }

  /** Returns all nodes, or an empty list if the query fails. */
  all(): Promise<readonly KnownNode[]> {
    if (systemClock.now() >= this.#expiresAt) {
      this.#expiresAt = Number.POSITIVE_INFINITY;
      this.#last = this.#poll();
    }
    return this.#last;
  }

  /** Returns the greatest height in the last response without waiting, and starts a query if the cache has expired. */
  peekBlockCount(): bigint | undefined {
    void this.all();
    return this.#blockCount;
  }

  async #poll(): Promise<readonly KnownNode[]> {
    try {
      const nodes = await this.#fetchNodes();
      for (const { blockSigningKey: key, responderId } of nodes) {
        if (key !== undefined) this.#bySigner.set(bytesToHex(key), responderId);
      }
      this.#blockCount = nodes
        .flatMap(({ blockCount }) => blockCount ?? [])
        .toSorted((a, b) => Number(b - a))[0];
      return nodes;
    } catch (error) {
      this.#logger.warn({ err: error }, "could not query the nodes");
      this.#blockCount = undefined;
      return [];
    } finally {
      this.#expiresAt = systemClock.now() + CACHE_TTL_MS;
    }
  }

  /**
   * Returns the `host:port` of the node that has reported this hex key as its block-signing key, now or in the past.
   */
  bySigner(key: string): string | undefined {
    return this.#bySigner.get(key);
  }
}
