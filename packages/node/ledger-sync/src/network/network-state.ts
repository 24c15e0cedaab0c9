import { utf8 } from "@mobilecoin-ts/crypto";
import {
  findBlockingSet,
  findQuorum,
  type Message,
  nodeKey,
  nodesOf,
  type QuorumSet,
  type QuorumSetMember,
  when,
} from "@mobilecoin-ts/scp";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { NodeId } from "@mobilecoin-ts/wire";

export interface NetworkStateOptions {
  readonly localNode: NodeId;
  /** The nodes that the local node trusts. With an empty quorum set, the node is never behind. */
  readonly quorumSet: QuorumSet;
}

const anything = when<never>(() => true);
const NO_QUORUM_SET: QuorumSet = { threshold: 0, members: [] };

/**
 * Tracks the progress of the network (03 section 2.11, 04 section 2.10): the highest slot that each peer is known to
 * have externalized, and whether enough peers agree.
 *
 * Only members of the quorum set are tracked. Other nodes cannot affect the result, so they use no memory.
 */
export class NetworkStateTracker {
  readonly #local: NodeId;
  readonly #quorumSet: QuorumSet;
  /** The members' public keys in hex, by responder id. The key is "" if the configuration has none. */
  readonly #members = new Map<string, Set<string>>();
  readonly #highest = new Map<string, bigint>();
  /** The cached result of `isBehind`, which a node calls for every message. It is cleared when a height changes. */
  #behind: { readonly localBlockIndex: bigint; readonly isBehind: boolean } | undefined;

  constructor({ localNode, quorumSet }: NetworkStateOptions) {
    this.#local = byResponderId(localNode.responderId);
    this.#quorumSet = projected(quorumSet);
    for (const node of nodesOf(quorumSet).values()) this.#remember(node);
    // `nodesOf` deduplicates by key, but members without a key must still be tracked separately by name.
    for (const { responderId } of nodesOf(this.#quorumSet).values()) {
      if (!this.#members.has(responderId)) this.#members.set(responderId, new Set([""]));
    }
  }

  /**
   * Records a message whose signature has been verified.
   *
   * @param sender the sending node. Its key is empty if only its name is known, as with polled nodes.
   * @param isExternalize whether the message declares the slot decided. Any other message implies that the previous
   * slot is decided.
   */
  observe(sender: NodeId, slotIndex: bigint, isExternalize: boolean): void {
    const externalized = isExternalize ? slotIndex : slotIndex - 1n;
    if (externalized > (this.#highest.get(sender.responderId) ?? -1n))
      this.observeHeight(sender, externalized);
  }

  /**
   * @internal Records the latest block that a peer has just reported in a poll. Unlike a message, which may be old, this can
   * lower the peer's height, as is necessary after its ledger has been replaced.
   */
  observeHeight(peer: NodeId, blockIndex: bigint): void {
    const keys = this.#members.get(peer.responderId);
    if (keys === undefined) return;
    const key = nodeKey(peer);
    if (key !== "" && !keys.has("") && !keys.has(key)) return;
    this.#highest.set(peer.responderId, blockIndex);
    this.#behind = undefined;
  }

  /** Returns whether these peers are a blocking set for the local node and also form a quorum with it. */
  isBlockingAndQuorum(responderIds: Iterable<string>): boolean {
    const messages = new Map<string, Message<never>>();
    for (const responderId of responderIds) {
      const sender = byResponderId(responderId);
      messages.set(nodeKey(sender), {
        sender,
        slotIndex: 0n,
        quorumSet: NO_QUORUM_SET,
        topic: { kind: "nominate", x: [], y: [] },
      });
    }
    return (
      findBlockingSet(this.#quorumSet, messages, anything, true) !== undefined &&
      findQuorum(this.#local, this.#quorumSet, messages, anything, true) !== undefined
    );
  }

  /** Returns whether enough peers are ahead of a local ledger whose newest block has this index. */
  isBehind(localBlockIndex: bigint): boolean {
    if (this.#behind?.localBlockIndex !== localBlockIndex) {
      const ahead = this.#peersWhere((index) => index > localBlockIndex);
      this.#behind = { localBlockIndex, isBehind: ahead.length > 0 && this.isBlockingAndQuorum(ahead) };
    }
    return this.#behind.isBehind;
  }

  /** Returns the index of the highest block that enough peers have, or undefined if there is none. */
  highestBlockIndex(): BlockIndex | undefined {
    const indices = [...new Set(this.#highest.values())].sort((a, b) => (a < b ? 1 : -1));
    return indices.find((lowest) => this.isBlockingAndQuorum(this.#peersWhere((index) => index >= lowest)));
  }

  /** The highest known block index of each quorum set member, by responder id. */
  get highestBlockIndexByPeer(): ReadonlyMap<string, bigint> {
    return this.#highest;
  }

  #remember(node: NodeId): void {
    const keys = this.#members.get(node.responderId) ?? new Set();
    this.#members.set(node.responderId, keys.add(nodeKey(node)));
  }

  #peersWhere(test: (index: bigint) => boolean): string[] {
    return [...this.#highest].flatMap(([responderId, index]) => (test(index) ? [responderId] : []));
  }
}

/** Returns a node id that is compared by name only, by using the name as its key. */
function byResponderId(responderId: string): NodeId {
  return { responderId, publicKey: utf8(responderId) };
}

function projected({ threshold, members }: QuorumSet): QuorumSet {
  return { threshold, members: members.map(projectedMember) };
}

function projectedMember(member: QuorumSetMember): QuorumSetMember {
  if (member.kind === "node") return { kind: "node", node: byResponderId(member.node.responderId) };
  return member.kind === "innerSet" ? { kind: "innerSet", set: projected(member.set) } : member;
}
