import { setTimeout as sleep } from "node:timers/promises";
import { type Claim, checkClaim, type Loss } from "./check-claim.ts";
import { type ClientConnections, Clients } from "./clients.ts";
import type { PayingChain } from "./paying-chain.ts";

const SYNC_INTERVAL_MS = 2_000;

/** The users of a Fog deployment. Their clients sync continuously, and every result is recorded. */
export class FogUsers implements AsyncDisposable {
  checkCount = 0;
  readonly #chain: PayingChain;
  readonly #onProblem: (problem: string) => void;
  readonly #claims: Claim[] = [];
  readonly #blockCounts = new Map<Clients, bigint>();
  readonly #advances = new Map<Clients, { readonly blockCount: bigint; readonly at: number }>();
  #longestOutageMs = 0;
  #clients: Clients[] = [];
  #fog: ClientConnections | undefined;
  #syncing: Promise<void> | undefined;

  constructor(chain: PayingChain, onProblem: (problem: string) => void) {
    this.#chain = chain;
    this.#onProblem = onProblem;
  }

  /** Syncs over these connections until `disconnect` closes them. */
  connect(fog: ClientConnections): void {
    this.#fog = fog;
    this.#clients = this.#clients.map((clients) => clients.reconnect(fog, this.#chain));
    if (this.#clients.length === 0) this.install();
    this.#syncing = this.#keepSyncing();
  }

  /** Adds clients without any state for each account. */
  install(): void {
    const [fog, chain] = [this.#fog, this.#chain];
    if (fog === undefined) throw new Error("the view and ledger servers are not running");
    this.#clients.push(...chain.accounts.map((account) => new Clients(account, fog, chain)));
  }

  /** Returns whether the latest sync of every client covered `blockCount` blocks. */
  haveReached(blockCount: bigint): boolean {
    return this.#clients.every((clients) => (this.#blockCounts.get(clients) ?? 0n) >= blockCount);
  }

  /** Describes how far the clients have synced, and why a sync last failed. */
  describeProgress(): string {
    return this.#clients
      .map(
        (clients) =>
          `${this.#blockCounts.get(clients) ?? 0n} blocks (last error: ${clients.errors.at(-1) ?? "none"})`,
      )
      .join(", ");
  }

  /** Checks the results that were recorded since the last call. */
  check(loss: Loss): void {
    for (const claim of this.#claims.splice(0)) {
      const problem = checkClaim(claim, this.#chain.payments, loss);
      if (problem !== undefined) this.#onProblem(problem);
      if (claim.blockCount > 0n) this.checkCount++;
    }
  }

  /** Returns the longest time that an account's slowest client took to see a new block, since the last call. */
  takeLongestOutageMs(): number {
    const longest = this.#longestOutageMs;
    this.#longestOutageMs = 0;
    return longest;
  }

  /** Returns the reasons of the syncs that have failed since the last call. */
  takeErrors(): string[] {
    return this.#clients.flatMap(({ errors }) => errors.splice(0));
  }

  #recordSync(clients: Clients, blockCount: bigint): void {
    this.#blockCounts.set(clients, blockCount);
    const last = this.#advances.get(clients);
    if (last !== undefined && blockCount <= last.blockCount) return;
    const at = performance.now();
    this.#longestOutageMs = Math.max(this.#longestOutageMs, at - (last?.at ?? at));
    this.#advances.set(clients, { blockCount, at });
  }

  async #keepSyncing(): Promise<void> {
    for (; this.#fog !== undefined; await sleep(SYNC_INTERVAL_MS)) {
      for (const clients of this.#clients) {
        try {
          const claims = await clients.sync();
          this.#claims.push(...claims);
          this.#recordSync(clients, BigInt(Math.min(...claims.map(({ blockCount }) => Number(blockCount)))));
        } catch (error) {
          this.#onProblem(String(error));
        }
      }
    }
  }

  async disconnect(): Promise<void> {
    const fog = this.#fog;
    this.#fog = undefined;
    await this.#syncing;
    await Promise.all(this.#clients.map((clients) => clients.close()));
    await fog?.[Symbol.asyncDispose]();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.disconnect();
  }
}
