import { setImmediate } from "node:timers/promises";
import type { OpenedAccount } from "./wallet/account-wallet.ts";

interface Lane<Account> {
  readonly waiting: Set<Account>;
  readonly running: Map<Account, Promise<void>>;
}

/** Runs a limited number of syncs per lane. Rescans of similar length share a lane, so no sync waits for a much longer one. */
export class SyncQueue<Account extends OpenedAccount> {
  readonly #limit: number;
  readonly #sync: (account: Account) => Promise<void>;
  readonly #lanes: Lane<Account>[] = [];

  /** @param sync Syncs an account. It must not reject. */
  constructor(limit: number, sync: (account: Account) => Promise<void>) {
    this.#limit = limit;
    this.#sync = sync;
  }

  get hasWaiting(): boolean {
    return this.#lanes.some(({ waiting }) => waiting.size > 0);
  }

  /** Returns whether an account's sync is waiting or running. */
  has(account: Account): boolean {
    return this.#lanes.some(({ waiting, running }) => waiting.has(account) || running.has(account));
  }

  add(account: Account, blocksBehind = 0n): void {
    const rank = account.isInStep ? 0 : String(blocksBehind).length;
    while (this.#lanes.length <= rank) this.#lanes.push({ waiting: new Set(), running: new Map() });
    const lane = this.#lanes[rank]!;
    lane.waiting.add(account);
    this.#startNext(lane);
  }

  /** Removes the matching accounts whose syncs have not started. */
  cancel(matches: (account: Account) => boolean): void {
    for (const { waiting } of this.#lanes)
      for (const account of waiting) if (matches(account)) waiting.delete(account);
  }

  /** Cancels the waiting syncs, and resolves once the running ones have finished. */
  async stop(): Promise<void> {
    this.cancel(() => true);
    await Promise.all(this.#lanes.flatMap(({ running }) => [...running.values()]));
  }

  #startNext(lane: Lane<Account>): void {
    const [account] = lane.waiting;
    if (account === undefined || lane.running.size >= this.#limit) return;
    lane.waiting.delete(account);
    const run = async () => {
      await this.#sync(account);
      // A sync over a local ledger may never wait for the event loop.
      await setImmediate();
      lane.running.delete(account);
      this.#startNext(lane);
    };
    lane.running.set(account, run());
  }
}
