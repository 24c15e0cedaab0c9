import { abortable, type Clock, reasonOf, withTimeLimit } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import type { NetworkStateTracker } from "../network/network-state.ts";
import type { PolledBlockSource } from "../sources/block-source.ts";
import type { SyncStall } from "./sync-stall.ts";

const POLL_TIME_LIMIT_MS = 10_000;

export interface PeerPollerOptions {
  readonly network: NetworkStateTracker;
  readonly peers: readonly PolledBlockSource[];
  readonly clock: Clock;
  readonly log: Logger;
  readonly signal: AbortSignal;
  /** Called with the index of a node's latest block after each response has been recorded. */
  readonly onHeight?: (name: string, index: bigint) => void;
}

/** Polls nodes for their latest block, and tracks which of them respond. */
export class PeerPoller {
  readonly #options: PeerPollerOptions;
  readonly #pending = new Set<PolledBlockSource>();
  /** The result of each node's last finished poll: the index of its latest block, or `failed`. */
  readonly #results = new Map<string, bigint | "failed">();

  constructor(options: PeerPollerOptions) {
    this.#options = options;
  }

  /** Polls each of the nodes that has no pending poll, and resolves when those polls have finished. Never rejects. */
  async poll(peers = this.#options.peers): Promise<void> {
    const idle = peers.filter((peer) => !this.#pending.has(peer));
    await Promise.all(idle.map((peer) => this.#pollOne(peer)));
  }

  /** Returns whether the node responded to its last poll. */
  isUp(name: string): boolean {
    return typeof this.#results.get(name) === "bigint";
  }

  /** Returns a `noQuorum` stall if so many nodes have failed that the others cannot form a quorum. */
  missingQuorum(): SyncStall | undefined {
    const { network, peers } = this.#options;
    const remaining = this.#namesWhere((result) => result !== "failed");
    if (network.isBlockingAndQuorum(remaining)) return undefined;
    const failed = this.#namesWhere((result) => result === "failed").join(", ");
    return {
      cause: "noQuorum",
      reason: `too few peers respond to form a quorum (${remaining.length} of ${peers.length}); no response from ${failed}`,
    };
  }

  /** Returns whether a quorum of the responding nodes may have no block beyond the first `blockCount`. */
  mayBeCurrent(blockCount: bigint): boolean {
    return this.#options.network.isBlockingAndQuorum(
      this.#namesWhere((result) => result === undefined || (result !== "failed" && result < blockCount)),
    );
  }

  /** Returns a one-line summary of each node's latest block. */
  describe(): string {
    const lines = this.#options.peers.map(({ name }) => {
      const result = this.#results.get(name);
      return typeof result === "bigint" ? `${name} is at block ${result}` : `${name} does not respond`;
    });
    return lines.join(", ");
  }

  #namesWhere(test: (result: bigint | "failed" | undefined) => boolean): string[] {
    return this.#options.peers.map(({ name }) => name).filter((name) => test(this.#results.get(name)));
  }

  async #pollOne(peer: PolledBlockSource): Promise<void> {
    const { network, clock, log, signal, onHeight } = this.#options;
    const { name } = peer;
    const hadFailed = this.#results.get(name) === "failed";
    this.#pending.add(peer);
    try {
      const { index } = await withTimeLimit(
        clock,
        POLL_TIME_LIMIT_MS,
        signal,
        "the request timed out",
        (limited) => abortable(peer.lastBlockInfo(limited), limited),
      );
      network.observeHeight({ responderId: name, publicKey: new Uint8Array(0) }, index);
      this.#results.set(name, index);
      if (hadFailed) log.info({ peer: name }, "a node is responding again");
      onHeight?.(name, index);
    } catch (error) {
      if (signal.aborted) return;
      this.#results.set(name, "failed");
      if (!hadFailed) log.warn({ peer: name, reason: reasonOf(error) }, "failed to poll a node");
    } finally {
      this.#pending.delete(peer);
    }
  }
}
