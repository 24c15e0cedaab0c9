import { setImmediate } from "node:timers/promises";
import { abortable, type Clock, systemClock } from "@mobilecoin-ts/runtime";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { onTestFinished, vi } from "vitest";
import { SyncQueue } from "../engine/sync-queue.ts";
import type { WalletEngine } from "../model/engine.ts";

/** A delay that only the block follower uses, so that the clock can recognize the end of a poll. */
const POLL_INTERVAL_MS = 12_345;

/** Lets a test decide when an engine polls for blocks. Pass `options` to exactly one engine. */
export class ManualPolls {
  readonly options: { readonly clock: Clock; readonly pollInterval: number; readonly invoiceMoves: false };
  readonly #queued = vi.spyOn(SyncQueue.prototype, "add");
  /** Resolves at the end of a poll, with the function that starts the next one. */
  #paused = Promise.withResolvers<() => void>();

  constructor(now = systemClock.now) {
    const sleep: Clock["sleep"] = (ms, signal) =>
      ms === POLL_INTERVAL_MS
        ? abortable(new Promise<void>((resume) => this.#paused.resolve(resume)), signal)
        : systemClock.sleep(ms, signal);
    // Moves would poll at the same interval.
    this.options = { clock: { now, sleep }, pollInterval: POLL_INTERVAL_MS, invoiceMoves: false };
    onTestFinished(() => this.#queued.mockRestore());
  }

  /** Runs one poll, and resolves once all the syncs that it queued have finished or were cancelled. */
  async poll(): Promise<void> {
    const resume = await this.#paused.promise;
    this.#paused = Promise.withResolvers();
    resume();
    await this.#paused.promise;
    do await setImmediate();
    while (this.#isSyncing());
  }

  /** Polls until the engine has synced all blocks, and then once more, so that it finds its accounts idle. */
  async settle(engine: WalletEngine, ledger: MemoryLedger): Promise<void> {
    const { blockCount } = await ledger.networkState();
    do await this.poll();
    while (!engine.syncStatus.isSynced || engine.accounts.some((one) => one.nextBlockIndex < blockCount));
    await this.poll();
  }

  #isSyncing(): boolean {
    const { calls, contexts } = this.#queued.mock;
    return contexts.some((queue, i) => queue instanceof SyncQueue && queue.has(calls[i]?.[0]));
  }
}
