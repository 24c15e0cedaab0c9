import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import { LruMap, LruSet } from "@mobilecoin-ts/runtime";
import { compareTopics, nodeKey } from "@mobilecoin-ts/scp";
import type { NodeId } from "@mobilecoin-ts/wire";
import {
  type ConsensusMessage,
  compareConsensusValues,
  encodeConsensusMessage,
} from "../../messages/index.ts";
import { NodeError } from "../error.ts";
import type { SignerCheck } from "../worker/signer-check.ts";
import type { Peer } from "./peer.ts";
import type { OnTxs, PeerNetwork } from "./peer-network.ts";
import { PeerPoller, type PeerPollerOptions } from "./peer-poller.ts";

/** The number of messages, and the number of transactions, that are remembered so that none is relayed twice. */
const REMEMBERED = 10_000;

/** The number of issuers per slot whose last message is remembered. */
const REMEMBERED_ISSUERS = 200;

export interface PeersOptions extends Omit<PeerPollerOptions, "onHeight"> {
  readonly localNode: NodeId;
  readonly signerCheck: Pick<SignerCheck, "hasUnknownKey">;
}

/**
 * A node's outbound peers. Broadcasts each message and transaction once, and polls peers that have been silent (04
 * section 2.8).
 */
export class Peers implements PeerNetwork {
  readonly #options: PeersOptions;
  readonly #peers: ReadonlyMap<string, Peer>;
  readonly #seenMessages = new LruSet(REMEMBERED);
  readonly #seenTxs = new LruSet(REMEMBERED);
  /** The last message relayed for each issuer in the latest two slots. Older slots would retain their lists of values. */
  readonly #relayed = new Map<bigint, LruMap<ConsensusMessage>>();
  /** This node's last message in each of its latest two slots. */
  readonly #issued = new Map<bigint, ConsensusMessage>();
  readonly #poller: PeerPoller;

  constructor(options: PeersOptions) {
    this.#options = options;
    this.#peers = new Map(options.peers.map((peer) => [peer.responderId, peer]));
    this.#poller = new PeerPoller({ ...options, onHeight: (peer, index) => this.#resend(peer, index) });
  }

  /**
   * Starts polling silent peers. All peers are polled initially, so that a node that was offline learns the network's
   * current slot.
   */
  start(): void {
    this.#poller.start();
  }

  get responderIds(): readonly string[] {
    return [...this.#peers.keys()];
  }

  /** Returns whether a responder id belongs to one of this node's outbound peers. */
  has(responderId: string): boolean {
    return this.#peers.has(responderId);
  }

  isBlocked(responderId: string): boolean {
    return this.#peers.get(responderId)?.isBlocked ?? false;
  }

  /** The responder ids of the peers that reject this node's messages. */
  get rejectingPeers(): readonly string[] {
    return this.responderIds.filter((responderId) => this.#peers.get(responderId)?.rejectsMessages);
  }

  /** The number of peers with an attested connection. */
  get connectedCount(): number {
    return [...this.#peers.values()].filter(({ isConnected }) => isConnected).length;
  }

  /** Blocks the specified peers and unblocks all others, to simulate a partition in tests. */
  block(addresses: ReadonlySet<string>): void {
    for (const peer of this.#peers.values()) peer.setBlocked(addresses.has(peer.uri.address));
  }

  /** Records that a peer sent a message. */
  heardFrom(responderId: string): void {
    this.#poller.heardFrom(responderId);
  }

  /** Schedules a request for the peer's latest message at the next opportunity. */
  pollSoon(responderId: string): void {
    this.#poller.pollSoon(responderId);
  }

  /** Polls the unreachable peers immediately. Call it when there is a sign that one of them has returned. */
  retryUnreachable(): void {
    this.#poller.retryUnreachable();
  }

  broadcast(message: ConsensusMessage, receivedFrom: string): void {
    // The signature uniquely identifies the message and needs no extra hashing.
    if (!this.#seenMessages.add(bytesToHex(message.signature))) return;
    const { sender, slotIndex, topic } = message.message;
    const isOwn = compareBytes(sender.publicKey, this.#options.localNode.publicKey) === 0;
    // Anyone can sign under a member's responder id with another key. Peers ignore or reject such a message.
    if (!isOwn && this.#options.signerCheck.hasUnknownKey(sender)) return;
    const issuer = nodeKey(sender);
    const about = identifySubject(message);
    if (isOwn) {
      for (const slot of this.#issued.keys()) if (slot < slotIndex - 1n) this.#issued.delete(slot);
      this.#issued.set(slotIndex, message);
    } else {
      // A message that was delayed by missing transactions must not replace a later one in the peers' queues.
      for (const slot of this.#relayed.keys()) if (slot < slotIndex - 1n) this.#relayed.delete(slot);
      const relayed = this.#relayed.get(slotIndex) ?? new LruMap(REMEMBERED_ISSUERS);
      this.#relayed.set(slotIndex, relayed);
      const last = relayed.get(issuer)?.message.topic;
      if (last !== undefined && compareTopics(topic, last, compareConsensusValues) <= 0) return;
      relayed.set(issuer, message);
    }
    let encoded: Uint8Array | undefined;
    const payload = (): Uint8Array => {
      encoded ??= encodeConsensusMessage(message);
      return encoded;
    };
    const relay = { issuer, about, payload };
    for (const peer of this.#peers.values()) {
      const { responderId, getsBroadcasts } = peer;
      if (!getsBroadcasts || responderId === sender.responderId) continue;
      if (responderId === receivedFrom) continue;
      if (isOwn) peer.send(about, payload());
      else peer.relay(relay);
    }
  }

  /**
   * Sends a peer the latest messages for the slots that its ledger lacks. Each message is broadcast only once, so a peer
   * that has restarted could otherwise never finish its slot.
   */
  #resend(peer: Peer, lastBlockIndex: bigint): void {
    if (!peer.getsBroadcasts) return;
    const relayed = [...this.#relayed.values()].flatMap((slot) =>
      slot.keys().flatMap((key) => slot.get(key) ?? []),
    );
    for (const message of [...this.#issued.values(), ...relayed]) {
      const { sender, slotIndex } = message.message;
      // Only a new message shows whether an older peer still rejects this node.
      const isNeeded = slotIndex > lastBlockIndex || peer.rejectsMessages;
      if (isNeeded && sender.responderId !== peer.responderId)
        peer.send(identifySubject(message), encodeConsensusMessage(message));
    }
  }

  /** Resolves when the messages queued for the connected peers have been sent or have failed. */
  async sent(): Promise<void> {
    const connected = [...this.#peers.values()].filter(({ isConnected }) => isConnected);
    await Promise.all(connected.map((peer) => peer.sent()));
  }

  /**
   * Sends a cached transaction to all peers except its source. The transaction is sent only if it was submitted to this
   * node, or if it originated at a peer whose transactions this node is configured to relay.
   */
  broadcastTx(txHash: Uint8Array, originNode: NodeId | undefined, relayedBy: string | undefined): void {
    const { localNode } = this.#options;
    const origin = originNode ?? localNode;
    const isOwn = compareBytes(origin.publicKey, localNode.publicKey) === 0;
    const relays = [...this.#peers.values()].some(
      ({ uri, responderId }) => responderId === origin.responderId && uri.relaysIncomingTxs,
    );
    if (!isOwn && !relays) return;
    if (!this.#seenTxs.add(bytesToHex(txHash))) return;
    for (const peer of this.#peers.values()) {
      const { responderId, getsBroadcasts } = peer;
      if (!getsBroadcasts || responderId === origin.responderId) continue;
      if (responderId === relayedBy) continue;
      peer.sendTx(txHash, origin);
    }
  }

  async fetchTxs(
    responderId: string,
    txHashes: readonly Uint8Array[],
    signal: AbortSignal,
    onTxs: OnTxs,
  ): Promise<void> {
    const peer = this.#peers.get(responderId);
    if (peer === undefined) throw new NodeError("Peer", `${responderId} is not a peer of this node`);
    return peer.fetchTxs(txHashes, signal, onTxs);
  }

  async close(): Promise<void> {
    await Promise.all([this.#poller.close(), ...[...this.#peers.values()].map((peer) => peer.close())]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}

/** Returns a key for a message's issuer and slot. */
function identifySubject({ message }: ConsensusMessage): string {
  return `${nodeKey(message.sender)} ${message.slotIndex}`;
}
