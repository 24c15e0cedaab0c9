import type { CallOptions, Client } from "@connectrpc/connect";
import { compareBytes } from "@mobilecoin-ts/crypto";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { NodeId } from "@mobilecoin-ts/wire";
import type { ConsensusPeerAPI } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import { encodeTxProposeAad } from "../../messages/index.ts";
import { endOfTurn } from "../end-of-turn.ts";
import type { NodeLog } from "../node-log.ts";
import type { TxManager } from "../tx-manager.ts";
import type { PeerSession } from "./peer-session.ts";
import { attemptToSend } from "./send-attempts.ts";
import { countThatFits, isTxBatchError } from "./tx-messages.ts";

/**
 * The maximum number of transactions queued for a peer. Beyond it the oldest are dropped, since they would expire
 * anyway.
 */
const MAX_QUEUE = 5_000;

/** The maximum number of transactions in a `PeerTxPropose` request. */
const MAX_TXS_PER_BATCH = 32;

/** The size of the queued transactions at which a batch is sent without waiting for the previous ones. */
const CONCURRENT_BATCH_BYTES = 256 * 1024;

/**
 * The time in the queue after which a smaller batch is sent too, in milliseconds. A peer fetches a transaction 100 ms
 * after a message mentions it, and would then receive it twice.
 */
const CONCURRENT_BATCH_MS = 40;

/**
 * The duration above which a call indicates that the link or the peer is saturated, in milliseconds. Concurrent batches
 * would then only delay consensus messages.
 */
const SLOW_CALL_MS = 1_000;

interface QueuedTx {
  readonly txHash: Uint8Array;
  readonly originNode: NodeId;
  readonly queuedAt: number;
}

export interface TxSenderOptions {
  readonly session: PeerSession;
  readonly api: Client<typeof ConsensusPeerAPI>;
  readonly txManager: Pick<TxManager, "has" | "lengthOf" | "encryptForPeer">;
  readonly localNode: NodeId;
  readonly clock: Clock;
  readonly jitter: () => number;
  readonly log: NodeLog;
  readonly signal: AbortSignal;
}

/**
 * Sends queued transactions to a peer in batches. If a backlog builds up although the peer responds promptly, every
 * lane carries a batch. The queue holds only hashes, so those batches bound the memory use.
 */
export class TxSender {
  readonly #options: TxSenderOptions;
  readonly #queue: QueuedTx[] = [];
  /** The send loop of each busy lane. */
  readonly #sending = new Map<number, Promise<void>>();
  /** Whether the latest batch was delivered promptly. */
  #isPrompt = false;

  constructor(options: TxSenderOptions) {
    this.#options = options;
  }

  /** Queues a cached transaction. */
  add(txHash: Uint8Array, originNode: NodeId): void {
    if (this.#queue.length >= MAX_QUEUE) this.#queue.shift();
    this.#queue.push({ txHash, originNode, queuedAt: this.#options.clock.now() });
    this.#startLane();
  }

  /** Resolves when sending has finished. Abort the signal first to cancel it. */
  async ended(): Promise<void> {
    await Promise.all(this.#sending.values());
  }

  /** Starts a send loop on the lowest idle lane, if there is work for it. */
  #startLane(): void {
    let lane = 0;
    while (this.#sending.has(lane)) lane++;
    if (lane < this.#options.session.laneCount && this.#hasWork(lane))
      this.#sending.set(lane, this.#sendAll(lane));
  }

  #hasWork(lane: number): boolean {
    if (this.#queue.length === 0 || this.#options.signal.aborted) return false;
    if (lane === 0) return true;
    if (!this.#isPrompt) return false;
    if (this.#queue.length >= MAX_TXS_PER_BATCH) return true;
    if (this.#options.clock.now() - this.#queue[0]!.queuedAt >= CONCURRENT_BATCH_MS) return true;
    return this.#queue.reduce((bytes, tx) => bytes + this.#lengthOf(tx.txHash), 0) >= CONCURRENT_BATCH_BYTES;
  }

  async #sendAll(lane: number): Promise<void> {
    // Transactions that were validated together are queued in the same event loop turn, so wait to send them in one
    // call.
    await endOfTurn();
    while (this.#hasWork(lane)) {
      const batch = this.#takeBatch();
      this.#startLane();
      await this.#send(batch, lane);
    }
    // Clear this synchronously after the last queue check, so that the next transaction starts a new send loop.
    this.#sending.delete(lane);
  }

  /** Dequeues the next batch: transactions with the same origin that fit in one message. */
  #takeBatch(): readonly QueuedTx[] {
    const origin = (this.#queue[0] as QueuedTx).originNode.publicKey;
    const next = this.#queue.slice(0, MAX_TXS_PER_BATCH);
    const other = next.findIndex((tx) => compareBytes(tx.originNode.publicKey, origin) !== 0);
    const together = other === -1 ? next : next.slice(0, other);
    return this.#queue.splice(0, countThatFits(together.map(({ txHash }) => this.#lengthOf(txHash))));
  }

  #lengthOf(txHash: Uint8Array): number {
    const { txManager } = this.#options;
    return txManager.has(txHash) ? txManager.lengthOf(txHash) : 0;
  }

  /** Sends transactions that share an origin. If the peer rejects the batch, each half is sent separately. */
  async #send(txs: readonly QueuedTx[], lane: number): Promise<void> {
    const { clock, jitter, signal, log } = this.#options;
    const { queuedAt } = txs[0] as QueuedTx;
    const isFinal = (error: unknown): boolean => txs.length > 1 && isTxBatchError(error);
    const failure = await attemptToSend({ clock, jitter, signal, queuedAt, isFinal }, () =>
      this.#propose(txs, lane),
    );
    if (failure === undefined) return;
    if (!isFinal(failure.error)) {
      log.warn(
        { err: failure.error, txs: txs.length },
        "failed to send transactions; the peer will have to request them",
      );
      return;
    }
    const half = txs.length >> 1;
    await this.#send(txs.slice(0, half), lane);
    await this.#send(txs.slice(half), lane);
  }

  async #propose(txs: readonly QueuedTx[], lane: number): Promise<void> {
    const { session, api, txManager, localNode, clock } = this.#options;
    const known = txs.map(({ txHash }) => txHash).filter((txHash) => txManager.has(txHash));
    if (known.length === 0) return;
    const bytes = known.reduce((total, txHash) => total + txManager.lengthOf(txHash), 0);
    const propose = async (channelId: Uint8Array, options: CallOptions): Promise<void> => {
      const { originNode } = txs[0] as QueuedTx;
      const aad = encodeTxProposeAad({ originNode, relayedBy: localNode.responderId });
      const startedAt = clock.now();
      await api.peerTxPropose(await txManager.encryptForPeer(known, aad, channelId), options);
      this.#isPrompt = clock.now() - startedAt <= SLOW_CALL_MS;
    };
    try {
      await session.call(bytes, propose, lane);
    } catch (error) {
      this.#isPrompt = false;
      throw error;
    }
  }
}
