import { type Client, Code, ConnectError, createClient, type Transport } from "@connectrpc/connect";
import type { Block } from "@mobilecoin-ts/ledger";
import { type BlockSource, grpcBlockSource } from "@mobilecoin-ts/ledger-sync";
import { type Clock, LruMap } from "@mobilecoin-ts/runtime";
import type { MessageStream } from "@mobilecoin-ts/service";
import type { NodeId, ServiceUri } from "@mobilecoin-ts/wire";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { ConsensusMsgResult, ConsensusPeerAPI } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import type { ConsensusMessage } from "../../messages/index.ts";
import type { ConsensusEnclave } from "../consensus-enclave.ts";
import { NodeError } from "../error.ts";
import type { NodeLog } from "../node-log.ts";
import type { NodeMetrics } from "../node-metrics.ts";
import { KNOWN_PEER_HEADER } from "../survey/voting-report.ts";
import type { TxManager } from "../tx-manager.ts";
import { FROM_HEADER } from "./consensus-stream.ts";
import { readLatestMessage } from "./latest-message.ts";
import type { OnTxs } from "./peer-network.ts";
import { PeerSession } from "./peer-session.ts";
import { KNOWN_MESSAGE_HEADER, type Relay, Relays } from "./relays.ts";
import { attemptToSend } from "./send-attempts.ts";
import { TxFetcher } from "./tx-fetcher.ts";
import { TxSender } from "./tx-sender.ts";

/**
 * The maximum number of messages queued for a peer. Beyond it the oldest are dropped, since they would expire anyway.
 */
const MAX_QUEUE = 5_000;

/**
 * The number of (issuer, slot) pairs for which the last message is resent if a stream may have lost it. The peer must
 * request older messages itself.
 */
const MAX_RESENT = 64;

/** The approximate maximum size of a peer's latest message. */
const LATEST_MESSAGE_BYTES = 64 * 1024;

/**
 * The size above which a message does not fit on the stream. The calls for such messages run concurrently, because
 * waiting for each response would add a round trip to every step of a full slot. Receivers ignore a message that a
 * newer one has overtaken.
 */
const LARGE_MESSAGE_BYTES = 64 * 1024;

/** The total size of the large messages in flight at which further messages wait in the queue. */
const MAX_LARGE_BYTES = 1024 * 1024;

const HEIGHT_TIMEOUT_MS = 5_000;

export interface PeerOptions {
  readonly uri: ServiceUri;
  readonly transport: Transport;
  /** Creates the message stream to the peer (see `consensusStream`). */
  readonly makeStream: (onMissedIssuer: (issuer: string) => void) => Pick<MessageStream, "send">;
  readonly localNode: NodeId;
  readonly chainId: string;
  /** The maximum number of sessions (see `countLanes`). */
  readonly lanes: number;
  readonly enclave: Pick<ConsensusEnclave, "peerInit" | "peerConnect" | "peerClose" | "peerTxPropose">;
  readonly txManager: Pick<TxManager, "has" | "lengthOf" | "encryptForPeer">;
  readonly clock: Clock;
  /** Returns a uniform random number in [0, 1). */
  readonly jitter: () => number;
  readonly log: NodeLog;
  readonly metrics: NodeMetrics;
}

interface QueuedMessage {
  /** A key for the issuer and slot. A later message with the same key supersedes this one. */
  readonly about: string;
  readonly payload: Uint8Array;
  readonly queuedAt: number;
  /** The issuer of a relayed message, or undefined for this node's own messages. */
  readonly issuer: string | undefined;
}

/** Returns whether the peer rejected a message's contents. Retrying would only delay the messages that follow it. */
function isRejectedMessage(error: unknown): boolean {
  return error instanceof NodeError && error.code === "MessageRejected";
}

/** An outbound peer: an attested connection with send queues for messages and transactions (04 section 2.8). */
export class Peer {
  readonly uri: ServiceUri;
  /** The `host:port` that identifies the peer in messages. Behind a proxy, it differs from the address in the URI. */
  readonly responderId: string;
  /** Whether the peer receives broadcasts of consensus messages and transactions. */
  readonly getsBroadcasts: boolean;
  readonly #options: PeerOptions;
  readonly #log: NodeLog;
  readonly #session: PeerSession;
  readonly #api: Client<typeof ConsensusPeerAPI>;
  readonly blockchain: Client<typeof BlockchainAPI>;
  /** @internal */
  readonly headers: BlockSource;
  readonly #stopping = new AbortController();
  readonly #messages: QueuedMessage[] = [];
  /** The last message from each issuer for each slot. */
  readonly #latest = new LruMap<Uint8Array>(MAX_RESENT);
  readonly #stream: Pick<MessageStream, "send">;
  readonly #relays: Relays;
  readonly #txSender: TxSender;
  readonly #txFetcher: TxFetcher;
  #sendingMessages: Promise<void> | undefined;
  /** The calls in flight for large messages, and their total size. */
  readonly #largeCalls = new Set<Promise<void>>();
  #largeBytes = 0;
  #rejectsMessages = false;

  constructor(options: PeerOptions) {
    this.uri = options.uri;
    // Cache these values: the URI parses its query on each access, and they are needed for every message.
    this.responderId = options.uri.responderId;
    this.getsBroadcasts = options.uri.broadcastsConsensusMessages;
    this.#options = options;
    this.#log = options.log.child({ peer: this.responderId });
    const common = { ...options, log: this.#log, signal: this.#stopping.signal };
    this.#session = new PeerSession(common);
    this.#api = createClient(ConsensusPeerAPI, options.transport);
    this.blockchain = createClient(BlockchainAPI, options.transport);
    this.headers = grpcBlockSource(this.responderId, options.transport);
    this.#txSender = new TxSender({ ...common, session: this.#session, api: this.#api });
    this.#txFetcher = new TxFetcher({ ...common, session: this.#session, api: this.#api });
    this.#stream = options.makeStream((issuer) => this.#relays.learn(issuer, false));
    this.#relays = new Relays(options.clock, this.#stopping.signal, ({ about, issuer, payload }) =>
      this.#queue({ about, issuer, payload: payload() }),
    );
  }

  /** Blocks or unblocks the peer (see `PeerSession.setBlocked`). */
  setBlocked(blocked: boolean): void {
    this.#session.setBlocked(blocked);
  }

  get isBlocked(): boolean {
    return this.#session.isBlocked;
  }

  /** Whether either side rejected the latest handshake. */
  get isHandshakeRejected(): boolean {
    return this.#session.isRejected;
  }

  /** Whether the peer rejects this node's messages, because it does not list this node as a peer. */
  get rejectsMessages(): boolean {
    return this.#rejectsMessages;
  }

  /** Whether there is an attested connection. */
  get isConnected(): boolean {
    return this.#session.isConnected;
  }

  /**
   * Queues one of this node's own messages.
   *
   * @param about A key for the issuer and slot.
   * @param payload The encoded message.
   */
  send(about: string, payload: Uint8Array): void {
    this.#queue({ about, payload, issuer: undefined });
  }

  /** Relays another node's message if and when the peer needs it. */
  relay(relay: Relay): void {
    this.#relays.add(relay);
  }

  /**
   * Queues a message, replacing any queued message from the same issuer for the same slot. Receivers store only a
   * node's highest message, and messages are queued in the order in which they were issued.
   */
  #queue({ about, payload, issuer }: Omit<QueuedMessage, "queuedAt">): void {
    this.#latest.set(about, payload);
    const superseded = this.#messages.findIndex((queued) => queued.about === about);
    if (superseded !== -1) this.#messages.splice(superseded, 1);
    if (this.#messages.length >= MAX_QUEUE) this.#messages.shift();
    this.#messages.push({ about, payload, issuer, queuedAt: this.#options.clock.now() });
    this.#sendingMessages ??= this.#sendMessages();
  }

  /** Queues a cached transaction. */
  sendTx(txHash: Uint8Array, originNode: NodeId): void {
    this.#txSender.add(txHash, originNode);
  }

  async #sendMessages(): Promise<void> {
    // Yield so that `#queue` stores this promise before it is cleared below. Otherwise, no further messages would ever
    // be sent.
    await Promise.resolve();
    for (let next = this.#messages.shift(); next !== undefined; next = this.#messages.shift()) {
      if (this.#sendByStream(next)) continue;
      if (next.payload.length <= LARGE_MESSAGE_BYTES) await this.#sendByCall(next);
      else this.#startLargeCall(next);
      while (this.#largeBytes >= MAX_LARGE_BYTES) await Promise.race(this.#largeCalls);
    }
    // Clear this synchronously after the last queue check, so that the next message starts a new send loop.
    this.#sendingMessages = undefined;
  }

  #startLargeCall(message: QueuedMessage): void {
    this.#largeBytes += message.payload.length;
    const call = this.#sendByCall(message).finally(() => {
      this.#largeBytes -= message.payload.length;
      this.#largeCalls.delete(call);
    });
    this.#largeCalls.add(call);
  }

  async #sendByCall({ payload, queuedAt, issuer }: QueuedMessage): Promise<void> {
    const { clock, jitter } = this.#options;
    const signal = this.#stopping.signal;
    const failure = await attemptToSend({ clock, jitter, signal, queuedAt, isFinal: isRejectedMessage }, () =>
      this.#send(payload, issuer),
    );
    if (failure === undefined) return;
    this.#log.warn(
      { err: failure.error },
      "failed to send a consensus message; the peer will have to request it",
    );
  }

  /**
   * Sends a message on the stream, or returns false if the message must be sent in a separate call. A relayed message
   * needs a call unless the peer is known to receive the issuer's messages directly, because the call's response
   * reveals whether the peer does.
   */
  #sendByStream(message: QueuedMessage): boolean {
    const { about, payload, issuer } = message;
    if (!this.isConnected || this.isBlocked || this.#rejectsMessages) return false;
    if (issuer !== undefined && !this.#relays.isHeard(issuer)) return false;
    return this.#stream.send(payload, () => {
      if (!this.#stopping.signal.aborted && this.#latest.get(about) === payload) this.#queue(message);
    });
  }

  async #send(payload: Uint8Array, issuer: string | undefined): Promise<void> {
    const request = { fromResponderId: this.#options.localNode.responderId, payload };
    const headerOptions =
      issuer === undefined
        ? undefined
        : {
            onHeader: (headers: Headers): void =>
              this.#relays.learn(issuer, headers.has(KNOWN_MESSAGE_HEADER)),
          };
    await this.#session.call(payload.length, async (_channelId, options) => {
      const { result } = await this.#api
        .sendConsensusMsg(request, { ...options, ...headerOptions })
        .catch((cause: unknown) => {
          if (!(cause instanceof ConnectError) || cause.code !== Code.InvalidArgument) throw cause;
          throw new NodeError("MessageRejected", `the peer rejected the message: ${cause.rawMessage}`, {
            cause,
          });
        });
      this.#recordRejection(result === ConsensusMsgResult.UnknownPeer);
    });
  }

  #recordRejection(isRejected: boolean): void {
    if (!this.getsBroadcasts || isRejected === this.#rejectsMessages) return;
    this.#rejectsMessages = isRejected;
    const { responderId } = this.#options.localNode;
    if (isRejected)
      this.#log.warn(
        { responderId },
        "a peer rejects this node's messages as UnknownPeer; its broadcast_peers must list this node's responder id",
      );
    else this.#log.info({}, "a peer accepts this node's messages again");
  }

  /** Fetches transactions from this peer (see `PeerNetwork.fetchTxs`). */
  fetchTxs(txHashes: readonly Uint8Array[], signal: AbortSignal, onTxs: OnTxs): Promise<void> {
    return this.#txFetcher.fetch(txHashes, signal, onTxs);
  }

  /**
   * Fetches and verifies the last message that the peer issued. Returns undefined if there is none.
   *
   * @throws NodeError `Peer`, and gRPC errors
   */
  async latestMessage(): Promise<ConsensusMessage | undefined> {
    const payload = await this.#session.call(LATEST_MESSAGE_BYTES, async (_channelId, options) => {
      return (await this.#api.getLatestMsg({}, options)).payload;
    });
    return readLatestMessage(payload);
  }

  /** Fetches the index of the peer's latest block. A failure leaves the attested session open. @throws gRPC errors */
  async lastBlockIndex(): Promise<bigint> {
    const options = {
      signal: this.#stopping.signal,
      timeoutMs: HEIGHT_TIMEOUT_MS,
      // An idle node sends no messages, so only this exchange can reveal that they would be rejected.
      headers: { [FROM_HEADER]: encodeURIComponent(this.#options.localNode.responderId) },
      onHeader: (headers: Headers): void => {
        if (headers.has(KNOWN_PEER_HEADER)) this.#recordRejection(headers.get(KNOWN_PEER_HEADER) === "0");
      },
    };
    return (await this.blockchain.getLastBlockInfo({}, options)).index;
  }

  /** Fetches a block's header, or returns undefined if the peer does not have it. @throws gRPC errors */
  async fetchBlock(index: bigint): Promise<Block | undefined> {
    const signal = AbortSignal.any([this.#stopping.signal, AbortSignal.timeout(HEIGHT_TIMEOUT_MS)]);
    return (await this.headers.fetchBlocks(index, 1, signal))[0];
  }

  /** Resolves when the queued messages have been sent or have failed. */
  async sent(): Promise<void> {
    await this.#sendingMessages;
    await Promise.all(this.#largeCalls);
  }

  /** Establishes an attested connection if there is none. All peer calls require one, including unencrypted calls. */
  async ensureAttested(): Promise<void> {
    await this.#session.call(0, async () => undefined);
  }

  /** Stops sending. The caller is responsible for closing the transport. */
  async close(): Promise<void> {
    this.#stopping.abort();
    this.#messages.length = 0;
    await Promise.allSettled([
      this.#sendingMessages,
      ...this.#largeCalls,
      this.#txSender.ended(),
      this.#txFetcher.ended(),
    ]);
  }
}
