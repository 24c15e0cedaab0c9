import type { Client } from "@connectrpc/connect";
import { bytesToHex } from "@mobilecoin-ts/crypto";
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

/** Sends queued transactions to a peer in batches. */
export class TxSender {
  readonly #options: TxSenderOptions;
  readonly #queue: QueuedTx[] = [];
  #sending: Promise<void> | undefined;

  constructor(options: TxSenderOptions) {
    this.#options = options;
  }

  /** Queues a cached transaction. */
  add(txHash: Uint8Array, originNode: NodeId): void {
    if (this.#queue.length >= MAX_QUEUE) this.#queue.shift();
    this.#queue.push({ txHash, originNode, queuedAt: this.#options.clock.now() });
    this.#sending ??= this.#sendAll();
  }

  /** Resolves when sending has finished. Abort the signal first to cancel it. */
  async ended(): Promise<void> {
    await this.#sending;
  }

  async #sendAll(): Promise<void> {
    // Transactions that were validated together are queued in the same event loop turn, so wait to send them in one
    // call.
    await endOfTurn();
    while (this.#queue.length > 0 && !this.#options.signal.aborted) await this.#send(this.#takeBatch());
    // Clear this synchronously after the last queue check, so that the next transaction starts a new send loop.
    this.#sending = undefined;
  }

  /** Dequeues the next batch: transactions with the same origin that fit in one message. */
  #takeBatch(): readonly QueuedTx[] {
    const origin = bytesToHex((this.#queue[0] as QueuedTx).originNode.publicKey);
    const other = this.#queue.findIndex((tx) => bytesToHex(tx.originNode.publicKey) !== origin);
    const together = this.#queue.slice(
      0,
      Math.min(other === -1 ? this.#queue.length : other, MAX_TXS_PER_BATCH),
    );
    return this.#queue.splice(0, countThatFits(together.map(({ txHash }) => this.#lengthOf(txHash))));
  }

  #lengthOf(txHash: Uint8Array): number {
    const { txManager } = this.#options;
    return txManager.has(txHash) ? txManager.lengthOf(txHash) : 0;
  }

  /** Sends transactions that share an origin. If the peer rejects the batch, each half is sent separately. */
  async #send(txs: readonly QueuedTx[]): Promise<void> {
    const { clock, jitter, signal, log } = this.#options;
    const { queuedAt } = txs[0] as QueuedTx;
    const isFinal = (error: unknown): boolean => txs.length > 1 && isTxBatchError(error);
    const failure = await attemptToSend({ clock, jitter, signal, queuedAt, isFinal }, () =>
      this.#propose(txs),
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
    await this.#send(txs.slice(0, half));
    await this.#send(txs.slice(half));
  }

  async #propose(txs: readonly QueuedTx[]): Promise<void> {
    const { session, api, txManager, localNode } = this.#options;
    const known = txs.map(({ txHash }) => txHash).filter((txHash) => txManager.has(txHash));
    if (known.length === 0) return;
    const bytes = known.reduce((total, txHash) => total + txManager.lengthOf(txHash), 0);
    await session.call(bytes, async (channelId, options) => {
      const { originNode } = txs[0] as QueuedTx;
      const aad = encodeTxProposeAad({ originNode, relayedBy: localNode.responderId });
      await api.peerTxPropose(await txManager.encryptForPeer(known, aad, channelId), options);
    });
  }
}
