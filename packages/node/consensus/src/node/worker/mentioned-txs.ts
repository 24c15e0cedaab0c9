import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type Clock, LruSet, pause } from "@mobilecoin-ts/runtime";
import { mentionedValues } from "@mobilecoin-ts/scp";
import type { TxContext } from "../../enclave-api/index.ts";
import type { ConsensusMessage } from "../../messages/index.ts";
import { NodeError } from "../error.ts";
import type { NodeLog } from "../node-log.ts";
import type { PeerNetwork } from "../peers/peer-network.ts";
import type { TxManager } from "../tx-manager.ts";
import type { ReceivedMessage, WaitingShares } from "./waiting-messages.ts";

/** Peers remembered as having delivered a message besides the first. */
const MAX_OTHER_DELIVERERS = 16;

/** Transactions remembered as not to be had from a peer. */
const MAX_UNAVAILABLE = 100_000;

/** How much later than a message the transactions it mentions may come by themselves, milliseconds. */
const BROADCAST_MS = 100;

/** The same for as long as others keep coming: nodes under load are late with all of them. */
const MAX_BROADCAST_MS = 1000;

export interface MentionedTxsOptions {
  readonly txManager: Pick<TxManager, "has" | "missing" | "inserted" | "checked" | "insert">;
  readonly peers: Pick<PeerNetwork, "fetchTxs">;
  /** Who has how much waiting, here and in the inbox. */
  readonly shares: WaitingShares;
  readonly clock: Clock;
  readonly log: NodeLog;
  /** Ends all fetching. */
  readonly signal: AbortSignal;
  /** Takes a message that is to be looked at once more, as if it had come now; false where there is no room for it. */
  readonly receive: (received: ReceivedMessage) => boolean;
  /** Called when there is something to take, or a message was given up. */
  readonly onProgress: () => void;
}

/** A message whose transactions are being fetched. */
interface AwaitedMessage {
  readonly received: ReceivedMessage;
  readonly missing: readonly Uint8Array[];
  /** Aborted when they are no longer wanted. */
  readonly fetching: AbortController;
}

/**
 * The transactions that messages mention: a message goes to SCP when this node has them (04 section 2.11, "Resolve"). They
 * are fetched beside the worker and not in its own time as in the reference: a peer that does not answer must not hold up
 * the others.
 */
export class MentionedTxs {
  readonly #options: MentionedTxsOptions;
  readonly #awaited = new Map<ConsensusMessage, AwaitedMessage>();
  #resolved: ReceivedMessage[] = [];
  /** Peers that delivered a message besides the one its transactions are asked of, and were not asked yet. */
  readonly #otherDeliverers = new WeakMap<ConsensusMessage, readonly string[]>();
  /** Messages that were dropped because whoever delivered them did not have their transactions. */
  readonly #unresolvable = new WeakSet<ConsensusMessage>();
  /** `from hash` pairs that a peer did not have in this slot. */
  #unavailable = new LruSet(MAX_UNAVAILABLE);

  constructor(options: MentionedTxsOptions) {
    this.#options = options;
  }

  /** Makes sure that this node has the transactions of a message, which can then be taken. */
  resolve(received: ReceivedMessage): void {
    const { message, from } = received;
    const { txManager, shares, signal } = this.#options;
    const hashes = mentionedValues(message.message).flatMap((value) =>
      value.kind === "txHash" ? [value.hash] : [],
    );
    const missing = txManager.missing(hashes);
    if (missing.length === 0) {
      this.#resolved.push(received);
      return;
    }
    const isInVain = missing.some((hash) => this.#unavailable.has(unavailableKey(from, hash)));
    if (isInVain || !shares.take(received)) {
      this.#unresolvable.add(message);
      return;
    }
    const fetching = new AbortController();
    this.#awaited.set(message, { received, missing, fetching });
    this.#fetch(missing, from, AbortSignal.any([fetching.signal, signal])).then(
      () => {
        if (!this.#endWaiting(received)) return;
        this.#resolved.push(received);
        this.#options.onProgress();
      },
      (error: unknown) => {
        if (!this.#endWaiting(received)) return;
        this.#giveUp(error, received);
        this.#options.onProgress();
      },
    );
  }

  /**
   * Takes out the messages whose transactions are here. That may be by another way, however long the peer that was asked
   * takes. Those of slots before `oldestSlot` come too, whatever is missing: they are no longer waited for.
   */
  take(oldestSlot: bigint): readonly ReceivedMessage[] {
    const { txManager } = this.#options;
    for (const { received, missing } of this.#awaited.values()) {
      const isOver = received.message.message.slotIndex < oldestSlot;
      if (!isOver && !missing.every((hash) => txManager.has(hash))) continue;
      this.#endWaiting(received);
      this.#resolved.push(received);
    }
    const resolved = this.#resolved;
    this.#resolved = [];
    return resolved;
  }

  /** Tells that another peer delivered a message, the same object, that was received before: it may have what is missing. */
  deliveredAgain({ message, from, length }: ReceivedMessage): void {
    if (this.#unresolvable.delete(message)) {
      this.#options.receive({ message, from, length });
      return;
    }
    const others = this.#otherDeliverers.get(message) ?? [];
    if (others.length >= MAX_OTHER_DELIVERERS || others.includes(from)) return;
    this.#otherDeliverers.set(message, [...others, from]);
  }

  /** A new slot: peers may be asked again for what they did not have. */
  beginSlot(): void {
    this.#unavailable = new LruSet(MAX_UNAVAILABLE);
  }

  /** False where it had ended before. */
  #endWaiting(received: ReceivedMessage): boolean {
    const awaited = this.#awaited.get(received.message);
    if (awaited === undefined) return false;
    this.#awaited.delete(received.message);
    this.#options.shares.giveBack(received);
    // Without a reason one would be made, with a stack trace.
    awaited.fetching.abort("they are not wanted any more");
    return true;
  }

  /** Tries the next peer that delivered the message, if there is one. */
  #giveUp(error: unknown, { message, from, length }: ReceivedMessage): void {
    const [next, ...others] = this.#otherDeliverers.get(message) ?? [];
    this.#otherDeliverers.set(message, others);
    if (next === undefined || !this.#options.receive({ message, from: next, length }))
      this.#unresolvable.add(message);
    if (error instanceof NodeError && error.code === "NotInCache") {
      for (const hash of error.txHashes) this.#unavailable.add(unavailableKey(from, hash));
    }
    this.#options.log.warn(
      { err: error, from, slotIndex: message.message.slotIndex },
      "a message is dropped: its transactions could not be had from the peer that delivered it",
    );
  }

  /** Waits for what the broadcast of transactions brings, which need not be fetched, and tells what is missing then. */
  async #stillMissing(missing: readonly Uint8Array[], signal: AbortSignal): Promise<readonly Uint8Array[]> {
    const { clock, txManager } = this.#options;
    const latest = clock.now() + MAX_BROADCAST_MS;
    while (true) {
      const before = txManager.inserted;
      await pause(clock, BROADCAST_MS, signal);
      await txManager.checked(missing);
      const wanted = txManager.missing(missing);
      if (wanted.length === 0 || txManager.inserted === before || clock.now() >= latest) return wanted;
    }
  }

  async #fetch(missing: readonly Uint8Array[], from: string, signal: AbortSignal): Promise<void> {
    const { txManager, peers, log } = this.#options;
    const wanted = await this.#stillMissing(missing, signal);
    if (wanted.length === 0) return;
    const inserting: Promise<void>[] = [];
    const insert = (context: TxContext): Promise<void> =>
      // The message counts all the same; SCP will find its value invalid.
      txManager.insert(context).catch((error: unknown) => {
        log.info({ err: error, from }, "a fetched transaction is refused");
      });
    await peers.fetchTxs(from, wanted, signal, (contexts) => inserting.push(...contexts.map(insert)));
    await Promise.all(inserting);
  }
}

function unavailableKey(from: string, hash: Uint8Array): string {
  return `${from} ${bytesToHex(hash)}`;
}
