/**
 * Each node is polled once per interval, but at a different time, so a new block is noticed after a fraction of the interval.
 * A node that is ahead causes one extra poll of the others per local block. It cannot cause more, whatever it reports.
 */
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { pause } from "@mobilecoin-ts/runtime";
import { PeerPoller, type PeerPollerOptions } from "./peer-poller.ts";

/** How long a poll of all nodes waits for slow ones. Their polls continue in the background. */
const POLL_WAIT_MS = 1_000;

interface PollScheduleOptions extends Omit<PeerPollerOptions, "onHeight"> {
  readonly store: Pick<LedgerStore, "blockCount">;
}

/** Decides when a follower polls each node. Its waits end as soon as a quorum has a new block, or the signal aborts. */
export class PollSchedule {
  readonly poller: PeerPoller;
  readonly #options: PollScheduleOptions;
  /** The local block count at which each node was last found to be ahead. */
  readonly #aheadAt = new Map<string, bigint>();
  #wait: AbortController | undefined;

  constructor(options: PollScheduleOptions) {
    this.#options = options;
    this.poller = new PeerPoller({ ...options, onHeight: (name, index) => this.#observe(name, index) });
  }

  /** Polls all nodes concurrently, and waits briefly for their responses. */
  pollTogether(): Promise<void> {
    return this.#untilNewBlock((signal) =>
      Promise.race([this.poller.poll(), pause(this.#options.clock, POLL_WAIT_MS, signal)]),
    );
  }

  /** Waits for one interval, during which it polls each node in turn without waiting for the response. */
  async pollInTurn(intervalMs: number): Promise<void> {
    const { peers, clock } = this.#options;
    if (this.#hasNewBlock()) return;
    await this.#untilNewBlock(async (signal) => {
      if (peers.length === 0) await pause(clock, intervalMs, signal);
      for (const peer of peers) {
        await pause(clock, intervalMs / peers.length, signal);
        if (signal.aborted) return;
        void this.poller.poll([peer]);
      }
    });
  }

  /** Runs `work` with a signal that aborts when a response completes a quorum for a new block. */
  async #untilNewBlock(work: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const { signal } = this.#options;
    if (signal.aborted) return;
    const wait = new AbortController();
    signal.addEventListener("abort", () => wait.abort(), { signal: wait.signal });
    this.#wait = wait;
    await work(wait.signal);
    wait.abort();
  }

  #hasNewBlock(): boolean {
    const { network, store } = this.#options;
    // The heights of nodes that have since failed still count as ahead, but those nodes cannot supply headers.
    return network.isBehind(store.blockCount() - 1n) && this.poller.missingQuorum() === undefined;
  }

  #observe(name: string, index: bigint): void {
    const { peers, store } = this.#options;
    const blockCount = store.blockCount();
    if (this.#hasNewBlock()) {
      this.#wait?.abort();
    } else if (index >= blockCount && this.#aheadAt.get(name) !== blockCount) {
      this.#aheadAt.set(name, blockCount);
      void this.poller.poll(peers.filter((peer) => this.#aheadAt.get(peer.name) !== blockCount));
    }
  }
}
