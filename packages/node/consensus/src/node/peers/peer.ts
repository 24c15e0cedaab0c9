import { type Client, createClient, type Transport } from "@connectrpc/connect";
import { type Clock, LruMap } from "@mobilecoin-ts/runtime";
import type { MessageStream } from "@mobilecoin-ts/service";
import type { NodeId, ServiceUri } from "@mobilecoin-ts/wire";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { ConsensusPeerAPI } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import {
  type ConsensusMessage,
  decodeConsensusMessage,
  verifyConsensusMessage,
} from "../../messages/index.ts";
import type { ConsensusEnclave } from "../consensus-enclave.ts";
import { NodeError } from "../error.ts";
import type { NodeLog } from "../node-log.ts";
import type { NodeMetrics } from "../node-metrics.ts";
import type { TxManager } from "../tx-manager.ts";
import type { OnTxs } from "./peer-network.ts";
import { PeerSession } from "./peer-session.ts";
import { KNOWN_MESSAGE_HEADER, type Relay, Relays } from "./relays.ts";
import { attemptToSend } from "./send-attempts.ts";
import { TxFetcher } from "./tx-fetcher.ts";
import { TxSender } from "./tx-sender.ts";

/** Messages that wait for a peer; beyond it the oldest are dropped, as they would be for their age. */
const MAX_QUEUE = 5_000;

/** Issuers and slots whose last message is sent again where a stream may have lost it; of earlier ones the peer has to ask. */
const MAX_RESENT = 64;

/** Bytes that the latest message of a peer has at most, about. */
const LATEST_MESSAGE_BYTES = 64 * 1024;

export interface PeerOptions {
  readonly uri: ServiceUri;
  readonly transport: Transport;
  /** As `consensusStream`. */
  readonly makeStream: (onUnheard: (issuer: string) => void) => Pick<MessageStream, "send">;
  readonly localNode: NodeId;
  readonly chainId: string;
  readonly enclave: Pick<ConsensusEnclave, "peerInit" | "peerConnect" | "peerClose" | "peerTxPropose">;
  readonly txManager: Pick<TxManager, "has" | "lengthOf" | "encryptForPeer">;
  readonly clock: Clock;
  /** Uniform in [0, 1). */
  readonly jitter: () => number;
  readonly log: NodeLog;
  readonly metrics: NodeMetrics;
}

interface QueuedMessage {
  /** Who issued it, and about which slot: a later message of both makes it needless. */
  readonly about: string;
  readonly payload: Uint8Array;
  readonly queuedAt: number;
  /** Who issued it, where that was another node. */
  readonly issuer: string | undefined;
}

/** A peer that this node dials: an attested connection, and the two queues of what it is to be sent (04 section 2.8). */
export class Peer {
  readonly uri: ServiceUri;
  /** `host:port`; how transactions are fetched and messages recognised. */
  readonly address: string;
  readonly responderId: string;
  /** Whether it is sent consensus messages and transactions. */
  readonly getsBroadcasts: boolean;
  readonly #options: PeerOptions;
  readonly #log: NodeLog;
  readonly #session: PeerSession;
  readonly #api: Client<typeof ConsensusPeerAPI>;
  readonly blockchain: Client<typeof BlockchainAPI>;
  readonly #stopping = new AbortController();
  readonly #messages: QueuedMessage[] = [];
  /** The last message of each issuer about each slot. */
  readonly #latest = new LruMap<Uint8Array>(MAX_RESENT);
  readonly #stream: Pick<MessageStream, "send">;
  readonly #relays: Relays;
  readonly #txSender: TxSender;
  readonly #txFetcher: TxFetcher;
  #sendingMessages: Promise<void> | undefined;

  constructor(options: PeerOptions) {
    this.uri = options.uri;
    // A URI reads its query each time, and these are asked for with every message.
    this.address = options.uri.address;
    this.responderId = options.uri.responderId;
    this.getsBroadcasts = options.uri.broadcastsConsensusMessages;
    this.#options = options;
    this.#log = options.log.child({ peer: this.responderId });
    const common = { ...options, log: this.#log, signal: this.#stopping.signal };
    this.#session = new PeerSession(common);
    this.#api = createClient(ConsensusPeerAPI, options.transport);
    this.blockchain = createClient(BlockchainAPI, options.transport);
    this.#txSender = new TxSender({ ...common, session: this.#session, api: this.#api });
    this.#txFetcher = new TxFetcher({ ...common, session: this.#session, api: this.#api });
    this.#stream = options.makeStream((issuer) => this.#relays.learn(issuer, false));
    this.#relays = new Relays(options.clock, this.#stopping.signal, ({ about, issuer, payload }) =>
      this.#queue({ about, issuer, payload: payload() }),
    );
  }

  /** As `PeerSession.setBlocked`. */
  setBlocked(blocked: boolean): void {
    this.#session.setBlocked(blocked);
  }

  get isBlocked(): boolean {
    return this.#session.isBlocked;
  }

  /** Whether there is an attested connection. */
  get isConnected(): boolean {
    return this.#session.isConnected;
  }

  /**
   * Queues a message of this node.
   *
   * @param about names issuer and slot
   * @param payload the encoded message
   */
  send(about: string, payload: Uint8Array): void {
    this.#queue({ about, payload, issuer: undefined });
  }

  /** Passes on a message of another node, if and when the peer needs it. */
  relay(relay: Relay): void {
    this.#relays.add(relay);
  }

  /**
   * A message that still waits, of the same issuer and slot, is left out: receivers keep the highest message of a node
   * only, and what is queued later is what was issued later.
   */
  #queue({ about, payload, issuer }: Omit<QueuedMessage, "queuedAt">): void {
    this.#latest.set(about, payload);
    const superseded = this.#messages.findIndex((queued) => queued.about === about);
    if (superseded !== -1) this.#messages.splice(superseded, 1);
    if (this.#messages.length >= MAX_QUEUE) this.#messages.shift();
    this.#messages.push({ about, payload, issuer, queuedAt: this.#options.clock.now() });
    this.#sendingMessages ??= this.#sendMessages();
  }

  /** Queues a transaction of the cache. */
  sendTx(txHash: Uint8Array, originNode: NodeId): void {
    this.#txSender.add(txHash, originNode);
  }

  async #sendMessages(): Promise<void> {
    // It must not end before `#queue` has noted that it runs: nothing would ever be sent again.
    await Promise.resolve();
    for (let next = this.#messages.shift(); next !== undefined; next = this.#messages.shift()) {
      if (this.#sendByStream(next)) continue;
      const { payload, queuedAt, issuer } = next;
      const { clock, jitter } = this.#options;
      const signal = this.#stopping.signal;
      const failure = await attemptToSend({ clock, jitter, signal, queuedAt }, () =>
        this.#send(payload, issuer),
      );
      if (failure !== undefined)
        this.#log.warn(
          { err: failure.error },
          "a consensus message could not be sent; the peer will have to ask",
        );
    }
    // In the same step as the last look at the queue: what comes next must not find it being emptied.
    this.#sendingMessages = undefined;
  }

  /** False where the message takes a call. One of an issuer that the peer is not known to hear does: the answer tells. */
  #sendByStream(message: QueuedMessage): boolean {
    const { about, payload, issuer } = message;
    if (!this.isConnected || this.isBlocked) return false;
    if (issuer !== undefined && !this.#relays.isHeard(issuer)) return false;
    return this.#stream.send(payload, () => {
      if (!this.#stopping.signal.aborted && this.#latest.get(about) === payload) this.#queue(message);
    });
  }

  async #send(payload: Uint8Array, issuer: string | undefined): Promise<void> {
    const request = { fromResponderId: this.#options.localNode.responderId, payload };
    const told =
      issuer === undefined
        ? undefined
        : {
            onHeader: (headers: Headers): void =>
              this.#relays.learn(issuer, headers.has(KNOWN_MESSAGE_HEADER)),
          };
    await this.#session.call(payload.length, async (_channelId, options) => {
      await this.#api.sendConsensusMsg(request, { ...options, ...told });
    });
  }

  /** As `PeerNetwork.fetchTxs`, from this peer. */
  fetchTxs(txHashes: readonly Uint8Array[], signal: AbortSignal, onTxs: OnTxs): Promise<void> {
    return this.#txFetcher.fetch(txHashes, signal, onTxs);
  }

  /** The last message the peer issued, verified; undefined where it has none. @throws NodeError `Peer` and gRPC errors */
  async latestMessage(): Promise<ConsensusMessage | undefined> {
    const payload = await this.#session.call(LATEST_MESSAGE_BYTES, async (_channelId, options) => {
      return (await this.#api.getLatestMsg({}, options)).payload;
    });
    if (payload.length === 0) return undefined;
    const message = decodeConsensusMessage(payload);
    if (!verifyConsensusMessage(message)) {
      throw new NodeError("Peer", "the signature of the peer's latest message does not hold");
    }
    return message;
  }

  /** Makes sure of an attested connection, as every call to a peer does, also those that are not encrypted. */
  async ensureAttested(): Promise<void> {
    await this.#session.call(0, async () => undefined);
  }

  /** Stops sending. The transport is its owner's to close. */
  async close(): Promise<void> {
    this.#stopping.abort();
    this.#messages.length = 0;
    await Promise.allSettled([this.#sendingMessages, this.#txSender.ended(), this.#txFetcher.ended()]);
  }
}
