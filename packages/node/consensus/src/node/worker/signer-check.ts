import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import type { NetworkStateTracker } from "@mobilecoin-ts/ledger-sync";
import type { Message, QuorumSet } from "@mobilecoin-ts/scp";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { NodeId } from "@mobilecoin-ts/wire";
import type { ConsensusValue } from "../../messages/index.ts";
import type { NodeLog } from "../node-log.ts";
import type { NodeMetrics } from "../node-metrics.ts";

/** A peer that signs consensus messages with an identity other than the configured one. */
export interface UnknownKeyPeer {
  /** The peer's identity in the network file. */
  readonly configured: NodeId;
  /** The identity in the peer's validly signed messages. */
  readonly signer: NodeId;
  /** The index of the latest block that the peer claims to have. */
  readonly blockIndex: BlockIndex;
}

export interface SignerCheckOptions {
  /** The responder ids of the peers that this node connects to and can query directly. */
  readonly dialled: ReadonlySet<string>;
  readonly quorumSet: QuorumSet;
  readonly network: Pick<NetworkStateTracker, "highestBlockIndexByPeer" | "isBehind" | "isBlockingAndQuorum">;
  /** How long the network may stay ahead of this node before the problem is reported, in milliseconds. */
  readonly graceMs: number;
  readonly log: NodeLog;
  readonly metrics: NodeMetrics;
}

/**
 * Detects when the network is advancing without this node because quorum set members sign with keys other than the
 * configured ones. The node ignores those members' messages, so the network would otherwise appear idle.
 *
 * Anyone can send messages under a member's responder id, so a key mismatch is recorded only if it appears in the
 * peer's response to a direct query. If a member cannot be queried, its relayed messages are used instead, and the
 * mismatch is cleared when a message arrives with the configured key.
 */
export class SignerCheck {
  readonly #options: SignerCheckOptions;
  readonly #members: ReadonlyMap<string, NodeId>;
  readonly #unknownKeyPeers = new Map<string, UnknownKeyPeer>();
  #aheadSince: number | undefined;
  #isIsolated = false;

  constructor(options: SignerCheckOptions) {
    this.#options = options;
    this.#members = new Map(membersOf(options.quorumSet).map((node) => [node.responderId, node]));
  }

  /** Whether the network is advancing under keys that this node does not know. */
  get isIsolated(): boolean {
    return this.#isIsolated;
  }

  get unknownKeyPeers(): readonly UnknownKeyPeer[] {
    return [...this.#unknownKeyPeers.values()];
  }

  /** Returns whether a node id has the responder id of a quorum set member but a different key. */
  hasUnknownKey({ responderId, publicKey }: NodeId): boolean {
    const member = this.#members.get(responderId);
    return member !== undefined && compareBytes(member.publicKey, publicKey) !== 0;
  }

  /** Records a message that any peer delivered. */
  overhear(message: Message<ConsensusValue>): void {
    const { responderId } = message.sender;
    if (this.#options.dialled.has(responderId) && this.hasUnknownKey(message.sender)) return;
    this.hear(responderId, message);
  }

  /**
   * Records the latest message that a peer returned when queried directly.
   *
   * @param responderId The peer's configured responder id.
   */
  hear(responderId: string, { sender, slotIndex, topic }: Message<ConsensusValue>): void {
    const configured = this.#members.get(responderId);
    if (configured === undefined) return;
    const known = this.#unknownKeyPeers.get(responderId);
    if (sender.responderId === responderId && !this.hasUnknownKey(sender)) {
      if (known === undefined) return;
      this.#unknownKeyPeers.delete(responderId);
    } else {
      const blockIndex = topic.kind === "externalize" ? slotIndex : slotIndex - 1n;
      this.#unknownKeyPeers.set(responderId, { configured, signer: sender, blockIndex });
      if (known === undefined || compareBytes(known.signer.publicKey, sender.publicKey) !== 0)
        this.#warn(configured, sender);
    }
    this.#options.metrics.gauge("peers_with_unknown_keys", this.#unknownKeyPeers.size);
  }

  #warn(configured: NodeId, signer: NodeId): void {
    this.#options.log.warn(
      {
        peer: configured.responderId,
        signer: signer.responderId,
        key: bytesToHex(signer.publicKey),
        configuredKey: bytesToHex(configured.publicKey),
      },
      "a peer signs consensus messages with an unexpected identity, so they are ignored; if it has a new key, update its consensus-msg-key in the network file and restart",
    );
  }

  /** Updates `isIsolated`, given the index of the ledger's last block and the current time in milliseconds. */
  look(blockIndex: BlockIndex, now: number): void {
    if (!this.#isNetworkAhead(blockIndex)) {
      if (this.#isIsolated) this.#options.log.info({}, "the network is no longer ahead under unknown keys");
      this.#aheadSince = undefined;
      this.#isIsolated = false;
      return;
    }
    this.#aheadSince ??= now;
    if (this.#isIsolated || now - this.#aheadSince <= this.#options.graceMs) return;
    this.#isIsolated = true;
    this.#options.log.error(
      { blockIndex, peers: this.unknownKeyPeers.map(({ configured }) => configured.responderId) },
      "the network is advancing under keys that this node does not know; it cannot participate or serve clients until you correct the consensus-msg-key of these peers in the network file",
    );
  }

  /** Returns whether a quorum is ahead of this node if the peers with unknown keys are counted, but not otherwise. */
  #isNetworkAhead(blockIndex: BlockIndex): boolean {
    const { network } = this.#options;
    const strangers = this.unknownKeyPeers.filter((peer) => peer.blockIndex > blockIndex);
    if (strangers.length === 0 || network.isBehind(blockIndex)) return false;
    const known = [...network.highestBlockIndexByPeer].filter(([, index]) => index > blockIndex);
    return network.isBlockingAndQuorum([
      ...strangers.map(({ configured }) => configured.responderId),
      ...known.map(([responderId]) => responderId),
    ]);
  }
}

/** Returns all nodes in a quorum set, including nodes that share a key. */
function membersOf({ members }: QuorumSet): readonly NodeId[] {
  return members.flatMap((member) => {
    if (member.kind === "node") return [member.node];
    return member.kind === "innerSet" ? membersOf(member.set) : [];
  });
}
