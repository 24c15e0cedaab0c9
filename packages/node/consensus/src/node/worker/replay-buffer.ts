/**
 * Archives lag behind a busy network, so a node that only downloaded blocks would never reach the current slot. It
 * therefore replays the last slots from their messages. Peers soon forget a block's transactions, so this buffer fetches them
 * as each slot is decided. It never decides a slot itself: only SCP does, from the same messages.
 */
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { NetworkStateTracker } from "@mobilecoin-ts/ledger-sync";
import { type Clock, pause } from "@mobilecoin-ts/runtime";
import { compareSequences, nodeKey, nodesOf, type QuorumSet } from "@mobilecoin-ts/scp";
import type { NodeId } from "@mobilecoin-ts/wire";
import type { TxContext } from "../../enclave-api/index.ts";
import { type ConsensusMessage, type ConsensusValue, compareConsensusValues } from "../../messages/index.ts";
import type { NodeLog } from "../node-log.ts";
import type { PeerNetwork } from "../peers/peer-network.ts";
import type { TxManager } from "../tx-manager.ts";
import type { Inbox } from "./inbox.ts";

/** The maximum number of decided slots. Their messages fit in the inbox's quotas even if every block is full. */
const MAX_SLOTS = 256;

/** The maximum total size of their transactions, which is about 7,000 ordinary payments. */
const MAX_BYTES = 256 * 2 ** 20;

/** The time without a response after which the next peer is also queried, in milliseconds. */
const HEDGE_MS = 1_000;

export interface ReplayBufferOptions {
  readonly quorumSet: QuorumSet;
  readonly inbox: Pick<Inbox, "list" | "dropBefore">;
  readonly network: Pick<NetworkStateTracker, "isBlockingAndQuorum">;
  readonly txManager: Pick<TxManager, "listUnknown" | "insert">;
  readonly peers: Pick<PeerNetwork, "fetchTxs">;
  /** Returns a transaction that a peer has broadcast. Fetching a full block can take longer than peers keep it. */
  readonly takeEarlyTx?: (txHash: Uint8Array) => TxContext | undefined;
  readonly clock: Clock;
  readonly log: NodeLog;
  /** A signal that aborts all fetches. */
  readonly signal: AbortSignal;
  /** Called when a slot's transactions have arrived. */
  readonly onProgress: () => void;
}

interface DecidedSlot {
  readonly previousBlockId: Uint8Array;
  /** The fetched transactions by hash (hex). They are not validated yet, because their proofs may need later blocks. */
  readonly txs: Map<string, TxContext>;
  readonly fetching: AbortController;
  bytes: number;
  hasAllTxs: boolean;
  wasTried: boolean;
}

/** The transactions of the slots that the network has decided and the ledger lacks. */
export class ReplayBuffer {
  readonly #options: ReplayBufferOptions;
  readonly #members: ReadonlyMap<string, NodeId>;
  readonly #slots = new Map<bigint, DecidedSlot>();
  #bytes = 0;
  #hasOverflowed = false;

  constructor(options: ReplayBufferOptions) {
    this.#options = options;
    this.#members = nodesOf(options.quorumSet);
  }

  /** The total size of the buffered transactions. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Starts fetching a slot's transactions if, with this message, enough peers agree on it to trust a downloaded block. */
  hear(heard: ConsensusMessage): void {
    const { slotIndex, topic } = heard.message;
    if (topic.kind !== "externalize" || this.#slots.has(slotIndex)) return;
    const { inbox, network } = this.#options;
    const { previousBlockId } = heard;
    const agreeing = inbox
      .list(slotIndex)
      .filter(({ message }) => decides(message, previousBlockId, topic.c.values));
    const issuers = agreeing.flatMap(
      ({ message }) => this.#members.get(nodeKey(message.message.sender))?.responderId ?? [],
    );
    if (!network.isBlockingAndQuorum(issuers)) return;

    const fetching = new AbortController();
    const slot: DecidedSlot = {
      previousBlockId,
      txs: new Map(),
      fetching,
      bytes: 0,
      hasAllTxs: false,
      wasTried: false,
    };
    this.#slots.set(slotIndex, slot);
    this.#enforceLimits();
    void this.#fetch(slot, topic.c.values, new Set([...issuers, ...agreeing.map(({ from }) => from)]));
  }

  /** Returns whether a slot follows this block and has all its transactions. It does so only once for each slot. */
  claim(slotIndex: bigint, previousBlockId: Uint8Array): boolean {
    const slot = this.#slots.get(slotIndex);
    if (slot === undefined || !slot.hasAllTxs || slot.wasTried) return false;
    slot.wasTried = true;
    return equalBytes(slot.previousBlockId, previousBlockId);
  }

  /** Validates and caches the transactions of the slot that follows the ledger. It never throws. */
  async validate(slotIndex: bigint): Promise<void> {
    const { txManager, log } = this.#options;
    const insert = (context: TxContext) =>
      txManager.insert(context, { isMentioned: true }).catch((error: unknown) => {
        log.info({ err: error, slotIndex }, "rejected a buffered transaction");
      });
    await Promise.all([...(this.#slots.get(slotIndex)?.txs.values() ?? [])].map(insert));
  }

  /** Forgets the slots that are in the ledger. */
  dropBefore(slotIndex: bigint): void {
    for (const [index, slot] of this.#slots) {
      if (index >= slotIndex) continue;
      this.#slots.delete(index);
      this.#bytes -= slot.bytes;
      slot.fetching.abort("the transactions are no longer needed");
    }
    if (this.#slots.size === 0) this.#hasOverflowed = false;
  }

  async #fetch(
    slot: DecidedSlot,
    values: readonly ConsensusValue[],
    sources: Iterable<string>,
  ): Promise<void> {
    const { txManager, peers, clock, log, takeEarlyTx, onProgress } = this.#options;
    const signal = AbortSignal.any([slot.fetching.signal, this.#options.signal]);
    const hashes = values.flatMap((value) => (value.kind === "txHash" ? [value.hash] : []));
    const listMissing = () => txManager.listUnknown(hashes).filter((hash) => !slot.txs.has(bytesToHex(hash)));
    const keep = (contexts: readonly TxContext[]): void => {
      if (signal.aborted) return;
      for (const context of contexts) {
        if (slot.txs.has(bytesToHex(context.txHash))) continue;
        slot.txs.set(bytesToHex(context.txHash), context);
        slot.bytes += context.locallyEncryptedTx.length;
        this.#bytes += context.locallyEncryptedTx.length;
      }
      this.#enforceLimits();
      slot.hasAllTxs = listMissing().length === 0;
      onProgress();
    };
    keep(listMissing().flatMap((hash) => takeEarlyTx?.(hash) ?? []));
    for (const from of sources) {
      const missing = listMissing();
      if (missing.length === 0 || signal.aborted) break;
      const ended = new AbortController();
      void peers
        .fetchTxs(from, missing, signal, keep)
        .catch((error: unknown) => {
          if (!signal.aborted)
            log.info({ err: error, from }, "could not fetch a decided slot's transactions");
        })
        .finally(() => ended.abort("the fetch has ended"));
      const over = AbortSignal.any([ended.signal, signal]);
      for (let received = -1; received < slot.txs.size && !over.aborted;) {
        received = slot.txs.size;
        await pause(clock, HEDGE_MS, over);
      }
    }
    // The remaining transactions may have arrived by broadcast.
    keep([]);
  }

  /** Drops the oldest slots, because the archives receive those first. */
  #enforceLimits(): void {
    const { inbox, log } = this.#options;
    while (this.#slots.size > MAX_SLOTS || this.#bytes > MAX_BYTES) {
      const [oldest = 0n] = [...this.#slots.keys()].sort((a, b) => Number(a - b));
      if (!this.#hasOverflowed)
        log.info(
          { slotIndex: oldest },
          "the buffer of recent slots is full; its oldest blocks must come from the archives",
        );
      this.#hasOverflowed = true;
      this.dropBefore(oldest + 1n);
      inbox.dropBefore(oldest + 1n);
    }
  }
}

function decides(
  { message: { topic }, previousBlockId }: ConsensusMessage,
  parentId: Uint8Array,
  values: readonly ConsensusValue[],
): boolean {
  if (topic.kind !== "externalize" || !equalBytes(previousBlockId, parentId)) return false;
  return compareSequences(topic.c.values, values, compareConsensusValues) === 0;
}
