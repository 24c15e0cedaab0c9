import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import type { Block } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { isSatisfied, nodeKey, nodesOf, type QuorumSet } from "@mobilecoin-ts/scp";
import type { NodeId } from "@mobilecoin-ts/wire";
import type { ConsensusMessage } from "../../messages/index.ts";
import type { NodeLog } from "../node-log.ts";
import type { NodeMetrics } from "../node-metrics.ts";
import { BlockIds } from "../worker/block-ids.ts";

/** A single peer is never enough to stop a node, even if the node's quorum depends on it. */
const MIN_FORKED_PEERS = 2;

/** A block for which a peer has another id than this node. The ids are in hex. */
export interface BlockConflict {
  readonly peer: string;
  readonly blockIndex: bigint;
  readonly blockId: string;
  readonly peerBlockId: string;
}

export interface ForkCheckOptions {
  readonly store: Pick<LedgerStore, "block" | "blockCount">;
  readonly quorumSet: QuorumSet;
  readonly log: NodeLog;
  readonly metrics: Pick<NodeMetrics, "forked">;
}

/**
 * Detects that the members of the quorum set are on another chain. Every signed message names its previous block, and polls
 * cover idle networks. The result follows the latest evidence, so a node continues once its peers have been repaired.
 */
export class ForkCheck {
  readonly #options: ForkCheckOptions;
  readonly #members: ReadonlyMap<string, NodeId>;
  readonly #blockIds: BlockIds;
  /** The conflict with each member, by node key. */
  readonly #conflicts = new Map<string, BlockConflict>();
  /** The highest block on which each member is known to agree, by node key. */
  readonly #agreed = new Map<string, bigint>();
  #isForked = false;

  constructor(options: ForkCheckOptions) {
    this.#options = options;
    this.#members = nodesOf(options.quorumSet);
    this.#blockIds = new BlockIds(options.store);
  }

  /** Whether a blocking set of at least two peers has other blocks. The node must then neither vote nor serve. */
  get isForked(): boolean {
    return this.#isForked;
  }

  get conflicts(): readonly BlockConflict[] {
    return [...this.#conflicts.values()];
  }

  /** Checks a verified message. Anyone can replay an old one, so it never overrides evidence about a later block. */
  hear({ message: { sender, slotIndex }, previousBlockId }: ConsensusMessage): void {
    const [key, index] = [nodeKey(sender), slotIndex - 1n];
    if (index <= (this.#agreed.get(key) ?? -1n) || index < (this.#conflicts.get(key)?.blockIndex ?? 0n))
      return;
    if (index < this.#options.store.blockCount()) this.#compare(key, index, previousBlockId);
  }

  /** Checks the latest block that both ledgers have, which `fetchBlock` requests from the peer. Its errors propagate. */
  async poll(
    responderId: string,
    lastIndex: bigint,
    fetchBlock: (index: bigint) => Promise<Block | undefined>,
  ): Promise<void> {
    const [key] = [...this.#members].find(([, member]) => member.responderId === responderId) ?? [];
    if (key === undefined) return;
    const ownIndex = this.#options.store.blockCount() - 1n;
    const index = lastIndex < ownIndex ? lastIndex : ownIndex;
    const block = await fetchBlock(index);
    if (block?.index === index) this.#compare(key, index, block.id);
  }

  #compare(key: string, blockIndex: bigint, peerId: Uint8Array): void {
    const peer = this.#members.get(key)?.responderId;
    if (peer === undefined) return;
    const { log } = this.#options;
    const ownId = this.#blockIds.of(blockIndex);
    if (compareBytes(ownId, peerId) === 0) {
      this.#agreed.set(key, blockIndex);
      if (!this.#conflicts.delete(key)) return;
      log.info({ peer }, "a peer's ledger matches this node's again");
    } else {
      const conflict = { peer, blockIndex, blockId: bytesToHex(ownId), peerBlockId: bytesToHex(peerId) };
      if (!this.#conflicts.has(key)) log.warn(conflict, "a peer has a different block at the same height");
      this.#conflicts.set(key, conflict);
    }
    this.#update();
  }

  #update(): void {
    const { quorumSet, log, metrics } = this.#options;
    const { conflicts, isForked: wasForked } = this;
    const isBlocking = !isSatisfied(quorumSet, (key) => !this.#conflicts.has(key));
    this.#isForked = isBlocking && conflicts.length >= MIN_FORKED_PEERS;
    metrics.forked(
      this.#isForked,
      conflicts.map(({ peer }) => peer),
    );
    if (this.#isForked === wasForked) return;
    if (wasForked) log.info({}, "the chain is no longer forked; the node is voting again");
    else
      log.error({ conflicts }, "the chain has forked; the node has stopped voting and rejects transactions");
  }
}
