import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type Clock, LruMap, pause } from "@mobilecoin-ts/runtime";
import { mentionedLists } from "@mobilecoin-ts/scp";
import { nominatedLists } from "@mobilecoin-ts/scp/internal";
import type { TxContext } from "../../enclave-api/index.ts";
import type { ConsensusMessage, ConsensusValue } from "../../messages/index.ts";
import { NodeError } from "../error.ts";
import type { NodeLog } from "../node-log.ts";
import type { PeerNetwork } from "../peers/peer-network.ts";
import type { TxManager } from "../tx-manager.ts";
import type { MessageQuotas, ReceivedMessage } from "./waiting-messages.ts";

/** The maximum number of additional peers remembered as having delivered a message. */
const MAX_OTHER_DELIVERERS = 16;

/** The maximum number of transactions remembered as unavailable from a peer. */
const MAX_UNAVAILABLE = 100_000;

/** The time after which a peer is asked again for transactions that it did not have, in milliseconds. */
const UNAVAILABLE_MS = 10_000;

/** The time to wait for a message's transactions to arrive by broadcast, in milliseconds. */
const BROADCAST_MS = 100;

/**
 * The maximum time to wait for a broadcast while other transactions keep arriving, in milliseconds. Under load, all
 * broadcasts are delayed.
 */
const MAX_BROADCAST_MS = 1000;

/**
 * The maximum time to wait for transactions that are being fetched for another message, in milliseconds. All peers
 * mention the same transactions, and would otherwise each be asked for them.
 */
const MAX_OTHER_FETCH_MS = 2000;

export interface MentionedTxsOptions {
  readonly txManager: Pick<TxManager, "knownContext" | "listUnknown" | "inserted" | "checked" | "insert">;
  readonly peers: Pick<PeerNetwork, "fetchTxs">;
  /** The per-issuer quotas, which are shared with the inbox. */
  readonly shares: MessageQuotas;
  readonly clock: Clock;
  readonly log: NodeLog;
  /** A signal that aborts all fetches. */
  readonly signal: AbortSignal;
  /** Requeues a message as if it had just arrived. Returns false if the queue is full. */
  readonly receive: (received: ReceivedMessage) => boolean;
  /** Called when a message becomes ready or is dropped. */
  readonly onProgress: () => void;
}

/** A message whose transactions are being fetched. */
interface AwaitedMessage {
  readonly received: ReceivedMessage;
  readonly missing: readonly Uint8Array[];
  /** Aborted when the transactions are no longer needed. */
  readonly fetching: AbortController;
}

/**
 * Holds each message until the node has the transactions that it refers to (04 section 2.11, "Resolve"). Unlike in the
 * reference, transactions are fetched concurrently with the worker loop, so an unresponsive peer cannot block messages
 * from others. If only a ballot's transactions cannot be obtained, the message is processed without them, because they
 * may have been lost in a restart (ADR 0017).
 */
export class MentionedTxs {
  readonly #options: MentionedTxsOptions;
  readonly #awaited = new Map<ConsensusMessage, AwaitedMessage>();
  #resolved: ReceivedMessage[] = [];
  /** The other peers that delivered each message and have not been queried for its transactions yet. */
  readonly #otherDeliverers = new WeakMap<ConsensusMessage, readonly string[]>();
  /** The messages for which none of the peers that delivered them had all transactions. */
  readonly #unresolvable = new WeakSet<ConsensusMessage>();
  /** The transactions that a peer did not have during this slot, keyed by peer and hash (`from hash`), and when. */
  #unavailable = new LruMap<number>(MAX_UNAVAILABLE);
  /** The lists of values whose transactions were all cached during this slot. Messages share their lists. */
  #complete = new WeakSet<readonly ConsensusValue[]>();
  /** The peers for which a failed fetch has been logged during this slot. */
  readonly #reportedPeers = new Set<string>();
  /** The hashes (hex) of each fetch in progress. */
  readonly #requested = new Set<ReadonlySet<string>>();

  constructor(options: MentionedTxsOptions) {
    this.#options = options;
  }

  /** Fetches any transactions that a message is missing. Once they arrive, `take` returns the message. */
  resolve(received: ReceivedMessage): void {
    const { message, from } = received;
    const { shares, signal } = this.#options;
    const incomplete = this.#findMissing(mentionedLists(message.message));
    if (incomplete.length === 0) {
      this.#resolved.push(received);
      return;
    }
    const lacks = (hashes: readonly Uint8Array[]) => hashes.some((hash) => this.#isUnavailable(from, hash));
    const isUseless = this.#findMissing(nominatedLists(message.message)).some(lacks);
    // A peer rejects a whole request if it lacks one transaction, so leave out the lists that it cannot complete.
    const wanted = isUseless ? [] : incomplete.filter((hashes) => !lacks(hashes)).flat();
    const missing = [...new Map(wanted.map((hash) => [bytesToHex(hash), hash])).values()];
    if (missing.length === 0) {
      this.#tryNextDeliverer(received);
      return;
    }
    if (!shares.take(received)) {
      this.#unresolvable.add(message);
      return;
    }
    const fetching = new AbortController();
    this.#awaited.set(message, { received, missing, fetching });
    this.#fetch(missing, from, AbortSignal.any([fetching.signal, signal])).then(
      () => {
        if (!this.#endWaiting(received)) return;
        if (incomplete.some(lacks)) this.#tryNextDeliverer(received);
        else this.#resolved.push(received);
        this.#options.onProgress();
      },
      (error: unknown) => {
        if (!this.#endWaiting(received)) return;
        this.#handleFailure(error, received, missing);
        this.#options.onProgress();
      },
    );
  }

  /**
   * Removes and returns the messages whose transactions have arrived from any source, even if the queried peer has not
   * responded. Messages for slots before `oldestSlot` are also returned, and their fetches are canceled.
   */
  take(oldestSlot: bigint): readonly ReceivedMessage[] {
    const { txManager } = this.#options;
    for (const { received, missing } of this.#awaited.values()) {
      const isOver = received.message.message.slotIndex < oldestSlot;
      if (!isOver && missing.some((hash) => txManager.knownContext(hash) === undefined)) continue;
      this.#endWaiting(received);
      this.#resolved.push(received);
    }
    const resolved = this.#resolved;
    this.#resolved = [];
    return resolved;
  }

  /**
   * Records that another peer delivered the same message object. That peer may have the message's missing transactions.
   */
  deliveredAgain({ message, from, length }: ReceivedMessage): void {
    if (this.#unresolvable.delete(message)) {
      this.#options.receive({ message, from, length });
      return;
    }
    const others = this.#otherDeliverers.get(message) ?? [];
    if (others.length >= MAX_OTHER_DELIVERERS || others.includes(from)) return;
    this.#otherDeliverers.set(message, [...others, from]);
  }

  /** Starts a new slot, allowing peers to be queried again for transactions that they did not have. */
  beginSlot(): void {
    this.#unavailable = new LruMap(MAX_UNAVAILABLE);
    this.#complete = new WeakSet();
    this.#reportedPeers.clear();
  }

  /** Returns the hashes of the unknown transactions in each list that has any. */
  #findMissing(lists: readonly (readonly ConsensusValue[])[]): (readonly Uint8Array[])[] {
    const incomplete: Uint8Array[][] = [];
    for (const list of new Set(lists)) {
      if (this.#complete.has(list)) continue;
      const hashes = list.filter((value) => value.kind === "txHash").map(({ hash }) => hash);
      const absent = this.#options.txManager.listUnknown(hashes);
      if (absent.length === 0) this.#complete.add(list);
      else incomplete.push(absent);
    }
    return incomplete;
  }

  #isUnavailable(from: string, hash: Uint8Array): boolean {
    const since =
      this.#unavailable.size === 0 ? undefined : this.#unavailable.get(unavailableKey(from, hash));
    return since !== undefined && this.#options.clock.now() - since < UNAVAILABLE_MS;
  }

  /** Stops waiting for a message's transactions. Returns false if the wait had already ended. */
  #endWaiting(received: ReceivedMessage): boolean {
    const awaited = this.#awaited.get(received.message);
    if (awaited === undefined) return false;
    this.#awaited.delete(received.message);
    this.#options.shares.release(received);
    // Pass a reason, because the default one is an error that captures a stack trace.
    awaited.fetching.abort("the transactions are no longer needed");
    return true;
  }

  /** Requests the lists that the peer may still have, or else continues with the next peer. */
  #handleFailure(error: unknown, received: ReceivedMessage, requested: readonly Uint8Array[]): void {
    const { clock, log } = this.#options;
    const { message, from } = received;
    // Peers repeat a message with lost transactions until the slot ends, which can take long on an idle network.
    if (!this.#reportedPeers.has(from)) {
      this.#reportedPeers.add(from);
      log.warn(
        { err: error, from, slotIndex: message.message.slotIndex },
        "could not fetch a consensus message's transactions from the peer that delivered it",
      );
    }
    const lacked = error instanceof NodeError && error.code === "NotInCache" ? error.txHashes : [];
    for (const hash of lacked) this.#unavailable.set(unavailableKey(from, hash), clock.now());
    if (requested.some((hash) => this.#isUnavailable(from, hash))) this.resolve(received);
    else this.#tryNextDeliverer(received);
  }

  /** Tries the next peer that delivered the message. If there is none, a message with all its nominations is processed. */
  #tryNextDeliverer(received: ReceivedMessage): void {
    const { message, length } = received;
    const [next, ...others] = this.#otherDeliverers.get(message) ?? [];
    this.#otherDeliverers.set(message, others);
    if (next !== undefined && this.#options.receive({ message, from: next, length })) return;
    this.#unresolvable.add(message);
    if (this.#findMissing(nominatedLists(message.message)).length === 0) this.#resolved.push(received);
  }

  /** Waits for the transactions to arrive by broadcast, and returns those that still need to be fetched. */
  async #stillMissing(missing: readonly Uint8Array[], signal: AbortSignal): Promise<readonly Uint8Array[]> {
    const { clock, txManager } = this.#options;
    const latest = clock.now() + MAX_BROADCAST_MS;
    while (true) {
      const before = txManager.inserted;
      await pause(clock, BROADCAST_MS, signal);
      await txManager.checked(missing);
      const wanted = txManager.listUnknown(missing);
      if (wanted.length === 0 || txManager.inserted === before || clock.now() >= latest) return wanted;
    }
  }

  #isRequested(hash: Uint8Array): boolean {
    const key = bytesToHex(hash);
    return [...this.#requested].some((keys) => keys.has(key));
  }

  async #fetch(missing: readonly Uint8Array[], from: string, signal: AbortSignal): Promise<void> {
    const { txManager, clock } = this.#options;
    let wanted = await this.#stillMissing(missing, signal);
    const latest = clock.now() + MAX_OTHER_FETCH_MS;
    while (!signal.aborted && clock.now() < latest && wanted.some((hash) => this.#isRequested(hash))) {
      await pause(clock, BROADCAST_MS, signal);
      await txManager.checked(wanted);
      wanted = txManager.listUnknown(wanted);
    }
    if (wanted.length === 0) return;
    const keys = new Set(wanted.map(bytesToHex));
    this.#requested.add(keys);
    try {
      await this.#request(wanted, from, signal);
    } finally {
      this.#requested.delete(keys);
    }
  }

  /** Requests transactions from a peer and validates them. */
  async #request(wanted: readonly Uint8Array[], from: string, signal: AbortSignal): Promise<void> {
    const { txManager, peers, log } = this.#options;
    const inserting: Promise<void>[] = [];
    const insert = (context: TxContext): Promise<void> =>
      // The message is still processed, and SCP will treat this value as invalid.
      txManager.insert(context, { isMentioned: true }).catch((error: unknown) => {
        log.info({ err: error, from }, "rejected a fetched transaction");
      });
    await peers.fetchTxs(from, wanted, signal, (contexts) => inserting.push(...contexts.map(insert)));
    await Promise.all(inserting);
  }
}

function unavailableKey(from: string, hash: Uint8Array): string {
  return `${from} ${bytesToHex(hash)}`;
}
