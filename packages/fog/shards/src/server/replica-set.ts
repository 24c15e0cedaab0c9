import type { Replica } from "./replica.ts";

const HEALTH_RANK = { up: 2, notReady: 1, down: 0 } as const;

/** The stores that have the same block range. Any one of them can serve a query for that range. */
export class ReplicaSet {
  readonly replicas: readonly Replica[];
  /** The best height among the healthy replicas at the latest probe. */
  #latestHeight = 0n;
  /** The best height at the probe before that. A replica that has not reached it is lagging. */
  #expectedHeight = 0n;
  #turn = 0;

  constructor(replicas: readonly Replica[]) {
    this.replicas = replicas;
  }

  /**
   * Returns the best replica that is not excluded, or undefined if there is none. It prefers replicas that are
   * healthy, then those that lag least, then those with the least outstanding work, and it alternates between equals.
   * The query is not an input, so the choice cannot reveal anything about it (T5).
   */
  choose(excluded?: { has(replica: Replica): boolean }): Replica | undefined {
    const { replicas } = this;
    let best: Replica | undefined;
    for (let i = 1; i <= replicas.length; i++) {
      const replica = replicas[(this.#turn + i) % replicas.length]!;
      if (excluded?.has(replica)) continue;
      if (best === undefined || this.#isBetter(replica, best)) best = replica;
    }
    if (best !== undefined) this.#turn = replicas.indexOf(best);
    return best;
  }

  /** The healthiest replica with the greatest height, or undefined until one has responded or failed. */
  get leader(): Replica | undefined {
    return this.replicas
      .filter(({ health, responderId }) => health === "down" || responderId !== "")
      .toSorted(
        (a, b) => HEALTH_RANK[b.health] - HEALTH_RANK[a.health] || Number(b.blockCount - a.blockCount),
      )[0];
  }

  /** The replica with the lowest height among the healthy ones that `choose` may return. */
  get slowestChoice(): Replica | undefined {
    const healthy = this.replicas
      .filter(({ health }) => health === "up")
      .toSorted((a, b) => Number(a.blockCount - b.blockCount));
    return healthy.find(({ blockCount }) => blockCount >= this.#expectedHeight) ?? healthy.at(-1);
  }

  /** Starts refreshing the health and height of every replica. Readiness depends on this even without queries. */
  probe(failoverMs: number): void {
    this.#expectedHeight = this.#latestHeight;
    this.#latestHeight = 0n;
    for (const replica of this.replicas) {
      const { health, blockCount } = replica;
      if (health === "up" && blockCount > this.#latestHeight) this.#latestHeight = blockCount;
      void replica.probe(failoverMs);
    }
  }

  #isBetter(a: Replica, b: Replica): boolean {
    if (a.health !== b.health) return HEALTH_RANK[a.health] > HEALTH_RANK[b.health];
    const isEitherLagging = a.blockCount < this.#expectedHeight || b.blockCount < this.#expectedHeight;
    if (isEitherLagging && a.blockCount !== b.blockCount) return a.blockCount > b.blockCount;
    return a.outstandingCost < b.outstandingCost;
  }
}
