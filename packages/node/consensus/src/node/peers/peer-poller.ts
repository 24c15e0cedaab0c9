import type { NetworkStateTracker } from "@mobilecoin-ts/ledger-sync";
import { type Clock, pause } from "@mobilecoin-ts/runtime";
import type { ConsensusMessage } from "../../messages/index.ts";
import type { NodeLog } from "../node-log.ts";
import type { ForkCheck } from "./fork-check.ts";
import type { Peer } from "./peer.ts";
import type { QuorumCheck } from "./quorum-check.ts";

/** The interval at which due polls are started, in milliseconds. */
const TICK_MS = 1_000;

/**
 * The silence after which a peer is polled, and the longest interval between polls of an unreachable peer, in
 * milliseconds. The reference waits 30 seconds, which is too slow for a health check.
 */
const POLL_INTERVAL_MS = 5_000;

/** The interval at which a peer is polled although it sends messages, because only a poll can lower its height. */
const BUSY_POLL_INTERVAL_MS = 30_000;

export interface PeerPollerOptions {
  readonly peers: readonly Peer[];
  readonly clock: Clock;
  readonly log: NodeLog;
  readonly quorum: Pick<QuorumCheck, "record">;
  readonly network: Pick<NetworkStateTracker, "observeHeight">;
  readonly forkCheck: Pick<ForkCheck, "poll">;
  /** Called with the index of a peer's latest block. */
  readonly onHeight: (peer: Peer, lastBlockIndex: bigint) => void;
  /** Called with a peer's latest message after it has been verified. */
  readonly onMessage: (message: ConsensusMessage, from: string) => void;
}

interface PolledPeer {
  readonly peer: Peer;
  heardAt: number;
  /** The time at which the last poll finished. */
  polledAt: number;
  /** The number of consecutive failed polls. */
  failures: number;
  isPolling: boolean;
}

/**
 * Requests the latest message of each peer that is silent or unreachable (04 section 2.8). The responses reveal the
 * network's current slot, whether a quorum is reachable, and whether the peer is on this node's chain.
 */
export class PeerPoller {
  readonly #options: PeerPollerOptions;
  readonly #peers: ReadonlyMap<string, PolledPeer>;
  readonly #stopping = new AbortController();
  /** The number of `retryUnreachable` calls in this tick. Its limit keeps two nodes from triggering each other forever. */
  #earlyRetries = 0;
  #running: Promise<void> | undefined;

  constructor(options: PeerPollerOptions) {
    this.#options = options;
    const never = Number.NEGATIVE_INFINITY;
    this.#peers = new Map(
      options.peers.map((peer) => [
        peer.responderId,
        { peer, heardAt: never, polledAt: never, failures: 0, isPolling: false },
      ]),
    );
  }

  /** Starts polling. Every peer is polled immediately. */
  start(): void {
    this.#running ??= this.#run();
  }

  /** Postpones the next poll of a reachable peer, because it has sent a message. */
  heardFrom(responderId: string): void {
    const polled = this.#peers.get(responderId);
    if (polled !== undefined) polled.heardAt = this.#options.clock.now();
  }

  /** Cancels the effect of `heardFrom`. */
  pollSoon(responderId: string): void {
    const polled = this.#peers.get(responderId);
    if (polled !== undefined) polled.heardAt = Number.NEGATIVE_INFINITY;
  }

  /** Polls the unreachable peers without waiting for their backoff. */
  retryUnreachable(): void {
    if (++this.#earlyRetries > this.#peers.size) return;
    for (const polled of this.#peers.values()) if (polled.failures > 0) void this.#poll(polled);
  }

  async close(): Promise<void> {
    this.#stopping.abort();
    await this.#running;
  }

  async #run(): Promise<void> {
    const { clock } = this.#options;
    while (!this.#stopping.signal.aborted) {
      this.#earlyRetries = 0;
      // Do not await the polls, so that an unresponsive peer does not delay the others.
      for (const polled of this.#peers.values()) if (clock.now() >= dueAt(polled)) void this.#poll(polled);
      await pause(clock, TICK_MS, this.#stopping.signal);
    }
  }

  async #poll(polled: PolledPeer): Promise<void> {
    if (polled.isPolling) return;
    const { clock, log, quorum, onMessage } = this.#options;
    const { peer } = polled;
    polled.isPolling = true;
    try {
      const message = await peer.latestMessage();
      if (polled.failures > 0) log.info({ peer: peer.responderId }, "a peer is responding again");
      polled.failures = 0;
      quorum.record(peer.responderId, { isReachable: true, latest: message?.message });
      if (message !== undefined) onMessage(message, peer.responderId);
      await this.#observeHeight(peer, message);
    } catch (error) {
      if (this.#stopping.signal.aborted) return;
      const { responderId, isHandshakeRejected } = peer;
      if (++polled.failures === 1) {
        const details = { err: error, peer: responderId };
        if (isHandshakeRejected) log.warn(details, "the attested handshake with a peer was rejected");
        else log.info(details, "a silent peer is not responding");
      }
      quorum.record(responderId, { isReachable: false, isHandshakeRejected });
    } finally {
      polled.isPolling = false;
      polled.polledAt = clock.now();
    }
  }

  /**
   * Records a peer's ledger height. Its latest message does not reveal the height if it has restarted or caught up since
   * the last block, so a node could otherwise stay behind on an idle network.
   */
  async #observeHeight(peer: Peer, latest: ConsensusMessage | undefined): Promise<void> {
    const { network, forkCheck, onHeight } = this.#options;
    // The errors of both requests are safe to ignore, because the next poll repeats them.
    const index = await peer.lastBlockIndex().catch(() => undefined);
    if (index === undefined) return;
    // Pass the key if it is known, so that a peer with an unexpected key is ignored, as its messages are.
    const publicKey = latest?.message.sender.publicKey ?? new Uint8Array(0);
    // A peer externalizes a slot before it appends the block.
    const isAppending = latest?.message.topic.kind === "externalize" && latest.message.slotIndex > index;
    network.observeHeight(
      { responderId: peer.responderId, publicKey },
      isAppending ? latest.message.slotIndex : index,
    );
    onHeight(peer, index);
    await forkCheck.poll(peer.responderId, index, (common) => peer.fetchBlock(common).catch(() => undefined));
  }
}

/** Returns the time of a peer's next poll. Incoming messages do not prove that this node can reach the peer. */
function dueAt({ heardAt, polledAt, failures }: PolledPeer): number {
  if (failures > 0) return polledAt + Math.min(failures * TICK_MS, POLL_INTERVAL_MS);
  return Math.min(Math.max(heardAt, polledAt) + POLL_INTERVAL_MS, polledAt + BUSY_POLL_INTERVAL_MS);
}
