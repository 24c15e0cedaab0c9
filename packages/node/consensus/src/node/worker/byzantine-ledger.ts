import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import type { Block, BlockMetadata } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { LedgerSync, NetworkStateTracker } from "@mobilecoin-ts/ledger-sync";
import type { SteadyClock } from "@mobilecoin-ts/runtime";
import type { Progress, ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import { compareSequences, type NodeEffects, type QuorumSet, ScpNode, type Topic } from "@mobilecoin-ts/scp";
import type { NodeId } from "@mobilecoin-ts/wire";
import {
  type ConsensusMessage,
  type ConsensusValue,
  compareConsensusValues,
  consensusValueKey,
} from "../../messages/index.ts";
import type { ConsensusEnclave } from "../consensus-enclave.ts";
import { endOfTurn } from "../end-of-turn.ts";
import { NodeError } from "../error.ts";
import type { MintManager } from "../mint-manager.ts";
import type { NodeLog } from "../node-log.ts";
import type { NodeMetrics } from "../node-metrics.ts";
import type { PeerNetwork } from "../peers/peer-network.ts";
import type { QuorumCheck } from "../peers/quorum-check.ts";
import type { TxManager } from "../tx-manager.ts";
import { nodeValueRules } from "../value-rules.ts";
import { BlockIds } from "./block-ids.ts";
import { BlockMaker } from "./block-maker.ts";
import { CatchingUp } from "./catching-up.ts";
import { Gathering } from "./gathering.ts";
import { Inbox } from "./inbox.ts";
import { IssuedMessages } from "./issued-messages.ts";
import { MentionedTxs } from "./mentioned-txs.ts";
import { PendingValues } from "./pending-values.ts";
import { ProgressCheck } from "./progress-check.ts";
import type { ScpLog } from "./scp-log.ts";
import type { SignerCheck } from "./signer-check.ts";
import { SlotTimers } from "./slot-timers.ts";
import { MessageQuotas, type ReceivedMessage } from "./waiting-messages.ts";
import { WorkLoop } from "./work-loop.ts";

/** The number of messages passed to SCP per batch. */
const SCP_BATCH_SIZE = 5;

/** The number of externalized slots retained in order to respond to late messages. */
const MAX_EXTERNALIZED_SLOTS = 1n;

export interface ByzantineLedgerOptions {
  readonly localNode: NodeId;
  readonly quorumSet: QuorumSet;
  /** The Ed25519 seed (32 bytes) of the message-signing key. */
  readonly messageSigningSeed: Uint8Array;
  readonly store: LedgerStore;
  readonly enclave: Pick<ConsensusEnclave, "formBlock">;
  readonly txManager: TxManager;
  readonly mintManager: MintManager;
  readonly network: NetworkStateTracker;
  readonly signerCheck: Pick<SignerCheck, "look" | "overhear" | "isIsolated">;
  readonly quorum: Pick<QuorumCheck, "hasQuorum" | "hasQuorumWithout">;
  readonly ledgerSync: Pick<LedgerSync, "attempt"> & { readonly meter?: ProgressMeter };
  readonly peers: PeerNetwork;
  /** Returns this node's signed metadata for a block. */
  readonly metadataOf: (block: Block) => Promise<BlockMetadata>;
  readonly clock: SteadyClock;
  readonly log: NodeLog;
  readonly metrics: NodeMetrics;
  readonly behindGraceMs?: number;
  /** A debug log of all SCP inputs and outputs. */
  readonly scpLog?: ScpLog;
  /** Called when there is consensus work: a new value, or a message for the current slot or a later one. */
  readonly onWork?: () => void;
  /** Called after each block that is appended. */
  readonly onBlock?: (block: Block) => void;
  /** Called when the node cannot continue because an externalized block could not be formed or appended. */
  readonly onFatal: (error: unknown) => void;
}

/** A node's current consensus status. */
export interface ConsensusStatus {
  /** The index of the current slot, which equals the block count. */
  readonly slotIndex: bigint;
  readonly phase: Topic<ConsensusValue>["kind"] | "idle";
  /** The last slot that this node externalized since it started. */
  readonly lastExternalizedSlot: bigint | undefined;
  readonly pendingValues: number;
  readonly behind: boolean;
  /**
   * False if the node is behind or stalled, cannot reach a quorum, or cannot follow the network because its peers sign with keys
   * other than the configured ones.
   */
  readonly serving: boolean;
  readonly highestPeerBlock: bigint | undefined;
}

/**
 * A node's consensus worker (04 section 2.11). Each iteration of its loop feeds new input to SCP and applies the
 * resulting effects: it broadcasts messages, sets timers and appends blocks.
 */
export class ByzantineLedger {
  readonly #options: ByzantineLedgerOptions;
  readonly #store: LedgerStore;
  readonly #blockIds: BlockIds;
  readonly #log: NodeLog;
  readonly #metrics: NodeMetrics;
  readonly #stopping = new AbortController();
  readonly #pending: PendingValues;
  readonly #inbox: Inbox;
  readonly #mentionedTxs: MentionedTxs;
  readonly #catchingUp: CatchingUp;
  readonly #progress: ProgressCheck;
  readonly #blockMaker: BlockMaker;
  readonly #issued: IssuedMessages;
  readonly #scp: ScpNode<ConsensusValue>;
  readonly #timers = new SlotTimers();
  readonly #loop: WorkLoop;
  #newValues: { readonly value: ConsensusValue; readonly receivedAt: number | undefined }[] = [];
  #needNominate = false;
  readonly #gathering = new Gathering();
  #lastExternalizedSlot: bigint | undefined;
  #publishedPending = 0;

  constructor(options: ByzantineLedgerOptions) {
    const { behindGraceMs: graceMs, localNode, quorumSet, txManager, mintManager } = options;
    this.#options = options;
    this.#store = options.store;
    this.#blockIds = new BlockIds(options.store);
    this.#log = options.log;
    this.#metrics = options.metrics;
    const rules = nodeValueRules(txManager, mintManager);
    this.#pending = new PendingValues(rules.isValid);
    const shares = new MessageQuotas(quorumSet);
    const { signal } = this.#stopping;
    this.#inbox = new Inbox({ ...options, shares });
    this.#mentionedTxs = new MentionedTxs({
      ...options,
      shares,
      signal,
      receive: ({ message, from, length }) => this.receive(message, from, length),
      onProgress: () => this.#loop.wake(),
    });
    this.#catchingUp = new CatchingUp({ ...options, signal, ...(graceMs === undefined ? {} : { graceMs }) });
    this.#progress = new ProgressCheck(options);
    this.#blockMaker = new BlockMaker(options);
    this.#issued = new IssuedMessages({
      ...options,
      blockIds: this.#blockIds,
      hasUnprocessedMessages: () => this.#inbox.newCount > 0,
    });
    this.#scp = ScpNode.start(
      { local: localNode, quorumSet, rules, maxExternalizedSlots: Number(MAX_EXTERNALIZED_SLOTS) },
      options.store.blockCount(),
    );
    this.#loop = new WorkLoop({
      clock: options.clock,
      work: () => this.#tick(),
      deadlines: () => this.#deadlines(),
      onFatal: options.onFatal,
    });
  }

  /** Starts the worker loop. */
  start(): void {
    this.#loop.start();
  }

  /** Finishes the current step and stops. */
  async close(): Promise<void> {
    this.#stopping.abort();
    await this.#loop.close();
    await this.#issued.sent();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** @internal The speed and remaining time of a long catch-up. */
  get catchUpProgress(): Progress | undefined {
    return this.isBehind ? this.#options.ledgerSync.meter?.progress : undefined;
  }

  /** Whether the node is catching up instead of participating in consensus. */
  get isBehind(): boolean {
    return this.#catchingUp.isBehind;
  }

  /**
   * Whether the node accepts transactions, which requires that it is synced and recognizes its peers' keys. Without a
   * quorum, they stay pending until the quorum returns.
   */
  get acceptsTransactions(): boolean {
    return !this.isBehind && !this.#options.signerCheck.isIsolated;
  }

  /** Whether the node should have appended a block but has not. */
  get isStalled(): boolean {
    return this.#progress.isStalled;
  }

  /** Whether clients should use this node, because it accepts transactions and is able to confirm them. */
  get isServing(): boolean {
    return this.acceptsTransactions && this.#options.quorum.hasQuorum && !this.isStalled;
  }

  /** The number of pending values as last published by the worker. It is used to limit client requests. */
  get pendingValues(): number {
    return this.#publishedPending;
  }

  /** The highest message that this node has issued, which peers can request. */
  get highestIssuedMessage(): ConsensusMessage | undefined {
    return this.#issued.highest;
  }

  get status(): ConsensusStatus {
    const last = this.#scp.lastMessages.at(-1);
    return {
      slotIndex: this.#store.blockCount(),
      phase: last?.slotIndex === this.#scp.currentSlotIndex ? last.topic.kind : "idle",
      lastExternalizedSlot: this.#lastExternalizedSlot,
      pendingValues: this.#pending.size,
      behind: this.isBehind,
      serving: this.isServing,
      highestPeerBlock: this.#options.network.highestBlockIndex(),
    };
  }

  /** Submits values for consensus. Pass `receivedAt` (milliseconds) only for values from this node's own clients. */
  submit(values: readonly ConsensusValue[], receivedAt?: number): void {
    this.#options.onWork?.();
    for (const value of values) this.#newValues.push({ value, receivedAt });
    this.#loop.wake();
  }

  /**
   * Queues a message whose signature has been verified. Returns false if its issuer's message or size quota is
   * exhausted.
   */
  receive(message: ConsensusMessage, from: string, length: number): boolean {
    if (!this.#inbox.put({ message, from, length })) return false;
    this.#progress.hear(message.message.sender, message.message.slotIndex);
    if (message.message.slotIndex >= this.#scp.currentSlotIndex) this.#options.onWork?.();
    this.#loop.wake();
    return true;
  }

  /**
   * Records that another peer delivered the same message object. That peer may have the message's missing transactions.
   */
  receiveAgain(message: ConsensusMessage, from: string, length: number): void {
    this.#mentionedTxs.deliveredAgain({ message, from, length });
  }

  #deadlines(): readonly number[] {
    // A node that is behind does not nominate or process slot timers.
    const { nextAttemptAt } = this.#catchingUp;
    if (nextAttemptAt !== undefined) return [nextAttemptAt];
    return this.#needNominate
      ? [this.#gathering.nextCheckAt ?? 0, ...this.#timers.deadlines]
      : this.#timers.deadlines;
  }

  /** Runs one iteration, following the steps in 04 section 2.11. */
  async #tick(): Promise<void> {
    this.#takeNewValues();
    const received = this.#inbox.take(this.#store.blockCount());
    if (!(await this.#keepUp())) return;
    if (this.#needNominate && !this.#isGathering()) await this.#nominate();
    await this.#process(received);
    await this.#processTimers();
    if (this.#findLikelyValues() !== undefined) void this.#formEarly();
    this.#publish();
  }

  /** Step 1: adds newly submitted values to the pending values. */
  #takeNewValues(): void {
    const values = this.#newValues;
    this.#newValues = [];
    for (const { value, receivedAt } of values) {
      if (!this.#pending.add(value, receivedAt)) continue;
      this.#needNominate = true;
      this.#gathering.recordValue(this.#options.clock.now());
    }
  }

  /** Step 2: catches up if necessary. Returns true if the node can participate in consensus. */
  async #keepUp(): Promise<boolean> {
    const { clock, signerCheck } = this.#options;
    const blockCount = this.#store.blockCount();
    signerCheck.look(blockCount - 1n, clock.now());
    this.#progress.update(blockCount, this.#pending.size > 0, clock.now());
    this.#metrics.gauge("is_serving", Number(this.isServing));
    const participation = await this.#catchingUp.step();
    if (participation === "rejoins") this.#rejoin();
    return participation !== "behind";
  }

  /** Rejoins consensus at the slot after the fetched blocks. */
  #rejoin(): void {
    if (this.#store.blockCount() > this.#scp.currentSlotIndex) {
      this.#timers.cancelAll();
      this.#scp.resetSlotIndex(this.#store.blockCount());
      this.#options.txManager.settleByLedger();
    }
    this.#startSlot();
  }

  #startSlot(): void {
    this.#mentionedTxs.beginSlot();
    this.#pending.dropInvalid();
    this.#needNominate = this.#pending.size > 0;
  }

  /**
   * Returns whether to delay proposing in order to form a fuller block. Nodes with a nonempty quorum set do not wait,
   * because their blocks fill up while consensus runs.
   */
  #isGathering(): boolean {
    const { txManager, clock, quorumSet } = this.#options;
    if (quorumSet.members.length > 0) return false;
    return this.#gathering.shouldWait(this.#pending.size, txManager.checking, clock.now());
  }

  /** Step 3: proposes the oldest pending values to SCP. */
  async #nominate(): Promise<void> {
    const { txManager } = this.#options;
    this.#needNominate = false;
    // SCP ignores proposals once it has confirmed a nomination. The next slot proposes these values.
    if (this.#scp.currentState.z.length > 0) return;
    const values = this.#pending.proposal((hash) => (txManager.has(hash) ? txManager.lengthOf(hash) : 0));
    this.#options.scpLog?.write(this.#scp.currentSlotIndex, {
      kind: "proposed",
      values: values.map(consensusValueKey),
    });
    await this.#applyEffects(this.#scp.propose(values));
  }

  /** Step 4: relays received messages and passes them to SCP once their transactions are available. */
  async #process(messages: readonly ReceivedMessage[]): Promise<void> {
    for (const received of messages) if (this.#isRelevant(received)) this.#mentionedTxs.resolve(received);
    const resolved = this.#mentionedTxs.take(this.#store.blockCount() - MAX_EXTERNALIZED_SLOTS);
    for (let at = 0; at < resolved.length; at += SCP_BATCH_SIZE) {
      // The previous batch may have completed a slot.
      const batch = resolved.slice(at, at + SCP_BATCH_SIZE).filter((received) => this.#isRelevant(received));
      for (const { message, from } of batch) {
        this.#options.peers.broadcast(message, from);
        this.#options.scpLog?.write(message.message.slotIndex, { kind: "received", message });
      }
      if (batch.length > 0)
        await this.#applyEffects(this.#scp.handle(batch.map(({ message }) => message.message)));
    }
  }

  /** Returns whether a message is for a retained slot and builds on this node's chain. */
  #isRelevant({ message }: ReceivedMessage): boolean {
    const { slotIndex } = message.message;
    const current = this.#store.blockCount();
    if (slotIndex === 0n || slotIndex < current - MAX_EXTERNALIZED_SLOTS || slotIndex > current) return false;
    if (compareBytes(message.previousBlockId, this.#blockIds.of(slotIndex - 1n)) === 0) return true;
    this.#metrics.count("scp_messages_dropped_due_to_invalid_prev_block_id");
    this.#log.warn(
      { slotIndex, sender: message.message.sender.responderId },
      "dropped a consensus message: its previous block id does not match this node's ledger",
    );
    return false;
  }

  /** Step 5: passes expired timers to SCP. */
  async #processTimers(): Promise<void> {
    const fired = this.#timers.takeFired(this.#options.clock.now());
    if (fired.size === 0) return;
    this.#options.scpLog?.write(this.#scp.currentSlotIndex, { kind: "timeout", timers: [...fired] });
    await this.#applyEffects(this.#scp.timeout(fired));
  }

  /**
   * Returns the values of the current ballot if they are accepted as prepared. Before that, the ballot often changes,
   * because nodes confirm different nominations.
   */
  #findLikelyValues(): readonly ConsensusValue[] | undefined {
    const { slotIndex, b, p } = this.#scp.currentState;
    if (p === undefined || slotIndex !== this.#store.blockCount()) return undefined;
    return compareSequences(b.values, p.values, compareConsensusValues) === 0 ? b.values : undefined;
  }

  /** Starts forming the likely block while the remaining votes are exchanged. */
  async #formEarly(): Promise<void> {
    await this.#flushStatements();
    const values = this.#stopping.signal.aborted ? undefined : this.#findLikelyValues();
    if (values !== undefined) this.#blockMaker.formEarly(values);
  }

  /** Lets the issued statements reach the sockets, so that peers do not wait for this node's work on a block. */
  async #flushStatements(): Promise<void> {
    await this.#issued.sent();
    await endOfTurn();
  }

  async #applyEffects({ messages, timers, externalized }: NodeEffects<ConsensusValue>): Promise<void> {
    this.#timers.change(timers, this.#options.clock.now());
    for (const message of messages) this.#issued.issue(message);
    for (const { slotIndex, values } of externalized) await this.#complete(slotIndex, values);
  }

  /** Step 6: appends the block for the externalized values and starts the next slot. */
  async #complete(slotIndex: bigint, values: readonly ConsensusValue[]): Promise<void> {
    const { clock, txManager, scpLog, onBlock } = this.#options;
    const count = this.#store.blockCount();
    if (slotIndex !== count) {
      throw new NodeError(
        "Ledger",
        `slot ${slotIndex} was externalized, but the ledger's next block is ${count}`,
      );
    }
    scpLog?.write(slotIndex, { kind: "externalized", values: values.map(consensusValueKey) });
    for (const receivedAt of this.#pending.remove(values)) {
      this.#metrics.observePendingTime((clock.now() - receivedAt) / 1000);
    }
    if (this.#options.quorumSet.members.length > 0) await this.#flushStatements();
    const block = await this.#blockMaker.append(values);
    if (block === undefined) {
      this.#log.warn(
        { slotIndex, values: values.length },
        "the block is too large for the enclave; fetching it from peers",
      );
      this.#catchingUp.requireNextBlock();
      return;
    }
    txManager.removeExpired(count + 1n - MAX_EXTERNALIZED_SLOTS);
    this.#startSlot();
    this.#catchingUp.markSynced();
    this.#lastExternalizedSlot = slotIndex;
    this.#publishBlock(block, values);
    onBlock?.(block);
    // Messages for the new slot may already be queued.
    this.#loop.wake();
  }

  #publishBlock({ index, id }: Block, values: readonly ConsensusValue[]): void {
    const pending = this.#pending.size;
    const txCount = values.filter(({ kind }) => kind === "txHash").length;
    this.#metrics.count("tx_externalized_count", txCount);
    this.#metrics.gauge("prev_slot_number", Number(index));
    this.#metrics.gauge("prev_slot_ended_at", this.#options.clock.timestamp());
    this.#metrics.gauge("prev_slot_num_ext_vals", values.length);
    this.#metrics.gauge("prev_num_pending_values", pending);
    this.#log.info(
      { blockIndex: index, blockId: bytesToHex(id), values: values.length, pending },
      "block appended",
    );
  }

  /** Step 7: publishes the worker's current state. */
  #publish(): void {
    this.#publishedPending = this.#pending.size;
    this.#metrics.publishSlot(this.#scp.currentState);
    this.#metrics.gauge("cur_num_pending_values", this.#pending.size);
    this.#metrics.gauge("byzantine_ledger_msg_queue_size", this.#inbox.count);
    this.#metrics.gauge("consensus_msgs_from_network_queue_size", this.#inbox.newCount);
    this.#metrics.gauge("tx_cache_num_entries", this.#options.txManager.size);
  }
}
