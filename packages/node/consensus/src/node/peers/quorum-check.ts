import { isSatisfied, type Message, nodeKey, type QuorumSet } from "@mobilecoin-ts/scp";
import type { NodeId } from "@mobilecoin-ts/wire";
import type { ConsensusValue } from "../../messages/index.ts";
import type { NodeLog } from "../node-log.ts";
import type { NodeMetrics } from "../node-metrics.ts";
import { findLargestQuorum, type QuorumCandidate } from "./largest-quorum.ts";

/** The outcome of a request for a peer's latest message. A peer that has not issued a message yet returns none. */
export type PollResult =
  | { readonly isReachable: false; readonly isHandshakeRejected?: boolean }
  | { readonly isReachable: true; readonly latest: Message<ConsensusValue> | undefined };

export interface QuorumCheckOptions {
  readonly localNode: NodeId;
  readonly quorumSet: QuorumSet;
  /** The configured identities of the peers that this node connects to. */
  readonly dialled: readonly NodeId[];
  readonly log: NodeLog;
  readonly metrics: NodeMetrics;
}

/**
 * Tracks whether the peers that respond to this node could form a quorum with it. It relies on polls instead of
 * consensus progress, so it also works on an idle network. The result only affects health reporting, never consensus.
 *
 * Polls miss a stopped member outside `broadcast_peers`, and a peer that responds but cannot vote: one that is behind, cannot
 * reach this node, or has lost its own quorum and sent no message since it started. `ProgressCheck` detects those once a
 * transaction is pending.
 */
export class QuorumCheck {
  readonly #options: QuorumCheckOptions;
  /** The latest result for each responder id. */
  readonly #results = new Map<string, PollResult>();
  #hasQuorum: boolean;
  #hasWarned = false;

  constructor(options: QuorumCheckOptions) {
    this.#options = options;
    this.#hasQuorum = this.#findQuorum();
    options.metrics.gauge("has_quorum", Number(this.#hasQuorum));
    for (const { responderId } of options.dialled) options.metrics.peerReachable(responderId, false);
  }

  /** Whether a quorum is reachable. At startup, it is false until enough peers have responded. */
  get hasQuorum(): boolean {
    return this.#hasQuorum;
  }

  /** Returns whether a quorum is reachable that includes none of these nodes. */
  hasQuorumWithout(nodes: readonly NodeId[]): boolean {
    return this.#findQuorum(new Set(nodes.map(nodeKey)));
  }

  /** The responder ids of the peers that did not respond to the latest poll. */
  get unreachablePeers(): readonly string[] {
    return this.#options.dialled
      .map(({ responderId }) => responderId)
      .filter((responderId) => this.#results.get(responderId)?.isReachable !== true);
  }

  /** Records the result of polling a peer, and reports any change in the log and the metrics. */
  record(responderId: string, result: PollResult): void {
    const { dialled, log, metrics } = this.#options;
    this.#results.set(responderId, result);
    this.#hasQuorum = this.#findQuorum();
    metrics.peerReachable(responderId, result.isReachable, !result.isReachable && result.isHandshakeRejected);
    metrics.gauge("has_quorum", Number(this.#hasQuorum));
    if (this.#hasQuorum) {
      if (this.#hasWarned) log.info({}, "a quorum is reachable again");
      this.#hasWarned = false;
    } else if (!this.#hasWarned && dialled.every((peer) => this.#results.has(peer.responderId))) {
      this.#hasWarned = true;
      log.warn(
        { unreachablePeers: this.unreachablePeers },
        "no quorum is reachable; the node reports NOT_SERVING until enough peers respond",
      );
    }
  }

  /**
   * Starts from the responding peers, and repeatedly discards those whose own quorum sets are not satisfied. Nodes that
   * are known only through relays cannot be polled, so they count as available as long as any peer can relay for them.
   * `ProgressCheck` detects their absence once values are pending.
   */
  #findQuorum(excluded?: ReadonlySet<string>): boolean {
    const { localNode, quorumSet, dialled } = this.#options;
    const available = new Map<string, QuorumCandidate>();
    for (const peer of dialled) {
      const result = this.#results.get(peer.responderId);
      if (result?.isReachable !== true) continue;
      // Consensus ignores a peer that signs with a key other than the configured one.
      if (result.latest !== undefined && nodeKey(result.latest.sender) !== nodeKey(peer)) continue;
      if (!excluded?.has(nodeKey(peer)))
        available.set(nodeKey(peer), { quorumSet: result.latest?.quorumSet });
    }
    const hasRelay = this.unreachablePeers.length < dialled.length;
    const dialledKeys = new Set(dialled.map(nodeKey));
    const isAssumed = (key: string): boolean =>
      key === nodeKey(localNode) || (hasRelay && !dialledKeys.has(key) && !excluded?.has(key));
    const quorum = findLargestQuorum(available, isAssumed);
    return isSatisfied(quorumSet, (key) => quorum.has(key) || isAssumed(key));
  }
}
