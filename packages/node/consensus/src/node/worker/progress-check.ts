import type { NetworkStateTracker } from "@mobilecoin-ts/ledger-sync";
import { nodeKey, nodesOf, type QuorumSet } from "@mobilecoin-ts/scp";
import type { NodeId } from "@mobilecoin-ts/wire";
import type { NodeLog } from "../node-log.ts";
import type { NodeMetrics, StallCause } from "../node-metrics.ts";
import type { QuorumCheck } from "../peers/quorum-check.ts";

/** The time without a block after which the node is stalled, in milliseconds. Slots under full load take a few seconds. */
const STALL_MS = 30_000;

export interface ProgressCheckOptions {
  readonly quorumSet: QuorumSet;
  readonly network: Pick<NetworkStateTracker, "highestBlockIndexByPeer">;
  readonly quorum: Pick<QuorumCheck, "hasQuorumWithout">;
  readonly log: NodeLog;
  readonly metrics: NodeMetrics;
}

/**
 * Detects that a node should be appending a block but is not, which polls of its peers cannot reveal. Every new block
 * restarts the clock, so a backlog is not a stall. The result only affects health reporting, never consensus.
 */
export class ProgressCheck {
  readonly #options: ProgressCheckOptions;
  readonly #members: ReadonlyMap<string, NodeId>;
  /** The highest slot for which each member has sent a message, by node key. */
  readonly #heardSlots = new Map<string, bigint>();
  #slotIndex: bigint | undefined;
  #pendingSince: number | undefined;
  #overtakenSince: number | undefined;
  #cause: StallCause | undefined;

  constructor(options: ProgressCheckOptions) {
    this.#options = options;
    this.#members = nodesOf(options.quorumSet);
  }

  get isStalled(): boolean {
    return this.#cause !== undefined;
  }

  /** Records a verified message, whether it arrived directly or through a relay. */
  hear(sender: NodeId, slotIndex: bigint): void {
    const key = nodeKey(sender);
    if (this.#members.has(key) && slotIndex > (this.#heardSlots.get(key) ?? 0n))
      this.#heardSlots.set(key, slotIndex);
  }

  /**
   * Updates the result, and reports any change in the log and the metrics.
   *
   * @param work The reason why the node expects a block, or undefined if it expects none.
   */
  update(slotIndex: bigint, work: Exclude<StallCause, "peersAhead"> | undefined, now: number): void {
    const { network, quorum } = this.#options;
    if (slotIndex !== this.#slotIndex) this.#pendingSince = this.#overtakenSince = undefined;
    this.#slotIndex = slotIndex;
    const ahead = [...this.#members.values()].filter(
      ({ responderId }) => (network.highestBlockIndexByPeer.get(responderId) ?? -1n) >= slotIndex,
    );
    this.#pendingSince = work === undefined ? undefined : (this.#pendingSince ?? now);
    this.#overtakenSince = ahead.length > 0 ? (this.#overtakenSince ?? now) : undefined;
    const isOverdue = (since = now) => now - since > STALL_MS;
    if (isOverdue(this.#overtakenSince) && !quorum.hasQuorumWithout(ahead)) {
      this.#report("peersAhead", ahead);
    } else if (isOverdue(this.#pendingSince)) {
      const silent = [...this.#members].filter(([key]) => (this.#heardSlots.get(key) ?? 0n) < slotIndex);
      this.#report(
        work,
        silent.map(([, member]) => member),
      );
    } else if (this.isStalled) this.#report(undefined, []);
  }

  #report(cause: StallCause | undefined, members: readonly NodeId[]): void {
    const { log, metrics } = this.#options;
    const peers = members.map(({ responderId }) => responderId);
    metrics.stalled(cause, peers);
    if (cause === this.#cause) return;
    this.#cause = cause;
    if (cause === undefined) log.info({}, "consensus is progressing again");
    else {
      log.warn(
        { cause, peers, slotIndex: this.#slotIndex },
        "consensus is stalled; the node reports NOT_SERVING until it appends a block",
      );
    }
  }
}
