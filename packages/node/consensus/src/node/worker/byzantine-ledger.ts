import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import type { Block } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { LedgerSync, NetworkStateTracker } from "@mobilecoin-ts/ledger-sync";
import type { SteadyClock } from "@mobilecoin-ts/runtime";
import type { Progress, ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import { type NodeEffects, type QuorumSet, ScpNode, type Topic } from "@mobilecoin-ts/scp";
import { nominatedLists, type VoteWait } from "@mobilecoin-ts/scp/internal";
import type { NodeId } from "@mobilecoin-ts/wire";
import { type ConsensusMessage, type ConsensusValue, consensusValueKey } from "../../messages/index.ts";
import type { ConsensusEnclave } from "../consensus-enclave.ts";
import { endOfTurn } from "../end-of-turn.ts";
import { NodeError } from "../error.ts";
import type { MintManager } from "../mint-manager.ts";
import type { NodeLog } from "../node-log.ts";
import type { NodeMetrics, StallCause } from "../node-metrics.ts";
import type { ForkCheck } from "../peers/fork-check.ts";
import type { PeerNetwork } from "../peers/peer-network.ts";
import type { QuorumCheck } from "../peers/quorum-check.ts";
import type { TxManager } from "../tx-manager.ts";
import { nodeValueRules } from "../value-rules.ts";
import type { LostVotes } from "../votes/lost-votes.ts";
import { NodeVotes, type NodeVotesOptions, WAIT_REASONS } from "../votes/node-votes.ts";
import { BlockIds } from "./block-ids.ts";
import { BlockMaker, type BlockMakerOptions } from "./block-maker.ts";
import { CatchingUp } from "./catching-up.ts";
import { Drain } from "./drain.ts";
import { Gathering } from "./gathering.ts";
import { Inbox } from "./inbox.ts";
import { IssuedMessages } from "./issued-messages.ts";
import { MentionedTxs } from "./mentioned-txs.ts";
import { PendingValues } from "./pending-values.ts";
import { ProgressCheck } from "./progress-check.ts";
import { ReplayBuffer, type ReplayBufferOptions } from "./replay-buffer.ts";
import type { ScpLog } from "./scp-log.ts";
import type { SignerCheck } from "./signer-check.ts";
import { SlotTimers } from "./slot-timers.ts";
import { MessageQuotas, type ReceivedMessage } from "./waiting-messages.ts";
import { WorkLoop } from "./work-loop.ts";

/** The number of messages passed to SCP per batch. */
const SCP_BATCH_SIZE = 5;

/** The number of externalized slots retained in order to respond to late messages. */
const MAX_EXTERNALIZED_SLOTS = 1n;

export interface ByzantineLedgerOptions
  extends Pick<BlockMakerOptions, "evidence" | "metadataOf">,
    Pick<ReplayBufferOptions, "takeEarlyTx">,
    Pick<NodeVotesOptions, "voteDisk" | "blockRules"> {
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
  readonly forkCheck: Pick<ForkCheck, "hear" | "isForked">;
  readonly quorum: Pick<QuorumCheck, "hasQuorum" | "hasQuorumWithout">;
  readonly ledgerSync: Pick<LedgerSync, "attempt"> & { readonly meter?: ProgressMeter };
  readonly peers: PeerNetwork;
  readonly lostVotes?: Pick<LostVotes, "reason">;
  readonly clock: SteadyClock;
  readonly log: NodeLog;
  readonly metrics: NodeMetrics;
  readonly behindGraceMs?: number;
  /** See `ConsensusNodeOptions`. */
  readonly haltAtBlock?: bigint | undefined;
  /** A debug log of all SCP inputs and outputs. */
  readonly scpLog?: ScpLog;
  /** Called when there is consensus work: a new value, or a message for the current slot or a later one. */
  readonly onWork?: () => void;
  /** Called after each block that is appended. */
  readonly onBlock?: (block: Block) => void;
  /** Called when the node cannot continue because a block could not be formed or appended, or votes could not be stored. */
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
   * False if the node is behind, stalled, forked, halted or shutting down, cannot reach a quorum, or cannot follow the network
   * because its peers sign with keys other than the configured ones.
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
  readonly #replayBuffer: ReplayBuffer;
  readonly #progress: ProgressCheck;
  readonly #blockMaker: BlockMaker;
  readonly #issued: IssuedMessages;
  readonly #votes: NodeVotes;
  /** The SCP node. It receives no input until `#enterSlot` has replaced it with one that knows the stored votes. */
  #scp: ScpNode<ConsensusValue>;
  #hasStarted = false;
  #wait: VoteWait | undefined;
  readonly #drain: Drain;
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
    this.#pending = new PendingValues((value) => !this.isHalted && rules.isValid(value));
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
    this.#catchingUp = new CatchingUp({
      ...options,
      signal,
      ...(graceMs === undefined ? {} : { graceMs }),
      beforeAttempt: () => this.#issued.sent(),
      onAttemptEnd: () => this.#loop.wake(),
      onFailure: (error) => this.#loop.fail(error),
    });
    this.#replayBuffer = new ReplayBuffer({
      ...options,
      inbox: this.#inbox,
      signal,
      onProgress: () => this.#loop.wake(),
    });
    this.#progress = new ProgressCheck(options);
    this.#drain = new Drain(options.clock, quorumSet.members.length > 0);
    this.#blockMaker = new BlockMaker(options);
    this.#issued = new IssuedMessages({
      ...options,
      blockIds: this.#blockIds,
      hasUnprocessedMessages: () => this.#inbox.newCount > 0,
      storeVotes: (message) => this.#votes.persist(this.#scp, message),
      onFailure: (error) => this.#loop.fail(error),
    });
    const config = {
      local: localNode,
      quorumSet,
      rules,
      maxExternalizedSlots: Number(MAX_EXTERNALIZED_SLOTS),
    };
    this.#votes = new NodeVotes({
      ...options,
      config,
      blockIds: this.#blockIds,
      blockMaker: this.#blockMaker,
    });
    this.#scp = ScpNode.start(config, options.store.blockCount());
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

  /**
   * Stops accepting transactions. Resolves when the pending values are in blocks and the slot is finished, or when the
   * node cannot finish it. The node votes in no later slot. The caller must apply a deadline, and then call `close`.
   */
  async drain(): Promise<void> {
    const finished = this.#drain.start();
    if (!this.#isVoting) return this.#drain.finish();
    this.#loop.wake();
    await Promise.race([finished, this.#loop.stopped()]);
  }

  /** Finishes the current step and stops. */
  async close(): Promise<void> {
    this.#stopping.abort();
    await this.#loop.close();
    await this.#catchingUp.interrupt();
    // The error is safe to ignore, because the statements whose votes were not stored are never sent.
    await this.#issued.sent().catch(() => undefined);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** @internal The speed and remaining time of a long catch-up. */
  get catchUpProgress(): Progress | undefined {
    return this.isBehind ? this.#options.ledgerSync.meter?.progress : undefined;
  }

  /** The reason why the node cannot honor its stored votes yet, or undefined if it can. */
  get waitReason(): string | undefined {
    return this.#options.lostVotes?.reason ?? (this.#wait && WAIT_REASONS[this.#wait.reason]);
  }

  /** Whether the ledger has the block after which the node must not vote. */
  get isHalted(): boolean {
    const { haltAtBlock } = this.#options;
    return haltAtBlock !== undefined && this.#store.blockCount() > haltAtBlock;
  }

  /** Whether the node is catching up instead of participating in consensus. */
  get isBehind(): boolean {
    return this.#catchingUp.isBehind;
  }

  /**
   * Whether the node accepts transactions, which requires that it is synced, on its peers' chain and not shutting down,
   * and that it recognizes their keys. Without a quorum, they stay pending until the quorum returns.
   */
  get acceptsTransactions(): boolean {
    return this.#isVoting && !this.#drain.hasStarted && !this.#options.signerCheck.isIsolated;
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
    if (receivedAt === undefined && !this.#drain.takesPeerValues) return;
    this.#drain.recordWork();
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
    this.#options.forkCheck.hear(message);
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

  /** Whether SCP may receive input for the slot that follows the ledger, live or replayed. */
  get #mayVote(): boolean {
    if (this.#options.lostVotes?.reason !== undefined) return false;
    const isWaiting = this.#wait !== undefined && this.#store.blockCount() < this.#wait.until;
    return !isWaiting && !this.isHalted && !this.#drain.isFinished && !this.#options.forkCheck.isForked;
  }

  get #isVoting(): boolean {
    return this.#mayVote && !this.isBehind;
  }

  #deadlines(): readonly number[] {
    if (this.#drain.isFinished || this.#options.forkCheck.isForked) return [];
    const { nextAttemptAt } = this.#catchingUp;
    if (!this.#isVoting) return nextAttemptAt === undefined ? [] : [nextAttemptAt];
    return this.#needNominate
      ? [this.#gathering.nextCheckAt ?? 0, ...this.#timers.deadlines]
      : this.#timers.deadlines;
  }

  /** Runs one iteration, following the steps in 04 section 2.11. */
  async #tick(): Promise<void> {
    if (!this.#hasStarted) {
      this.#hasStarted = true;
      await this.#enterSlot();
    }
    this.#takeNewValues();
    this.#collectMessages();
    await this.#keepUp();
    // A node that is not voting keeps the current slot's messages, which it needs in order to rejoin.
    const received = this.#inbox.take(this.#store.blockCount() - (this.#isVoting ? 0n : 1n));
    if (this.#isVoting && this.#needNominate && !this.#isGathering()) await this.#nominate();
    if (this.#isVoting) await this.#process(received);
    if (this.#isVoting) await this.#processTimers();
    if (this.#isVoting && this.#findLikelyValues() !== undefined) void this.#formEarly();
    if (this.#drain.hasStarted) this.#continueDrain();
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

  /** Records the peers' progress, and buffers the slots that they have decided without this node. */
  #collectMessages(): void {
    const current = this.#store.blockCount();
    const firstBuffered = this.#isVoting ? current + 1n : current;
    this.#replayBuffer.dropBefore(current);
    for (const { message } of this.#inbox.collect())
      if (message.message.slotIndex >= firstBuffered && !this.isHalted) this.#replayBuffer.hear(message);
  }

  /** Step 2: catches up if necessary. */
  async #keepUp(): Promise<void> {
    const { clock, signerCheck, forkCheck } = this.#options;
    const blockCount = this.#store.blockCount();
    signerCheck.look(blockCount - 1n, clock.now());
    if (!this.#catchingUp.isFetching) this.#progress.update(blockCount, this.#findOpenWork(), clock.now());
    this.#metrics.gauge("is_serving", Number(this.isServing));
    if (forkCheck.isForked || this.#drain.hasStarted) return;
    if (
      this.isBehind &&
      this.#mayVote &&
      this.#replayBuffer.claim(blockCount, this.#blockIds.of(blockCount - 1n))
    ) {
      await this.#replay(blockCount);
      this.#loop.wake();
    } else if ((await this.#catchingUp.step()) === "rejoins") await this.#enterSlot();
  }

  /** Passes a decided slot's messages to SCP. If that appends no block, the next iteration returns to the archives. */
  async #replay(slotIndex: bigint): Promise<void> {
    const isNext = () => this.#mayVote && this.#store.deferred.storedCount() === slotIndex;
    await this.#catchingUp.interrupt();
    if (isNext()) await this.#replayBuffer.validate(slotIndex);
    if (isNext()) await this.#enterSlot();
    if (isNext()) await this.#handle(this.#inbox.list(slotIndex).filter((held) => this.#isRelevant(held)));
  }

  /** Returns the reason why the node expects to append a block, or undefined if it expects none. */
  #findOpenWork(): Exclude<StallCause, "peersAhead"> | undefined {
    if (this.isHalted) return undefined;
    const { isResumed, h } = this.#scp.currentState;
    const isHeld = this.waitReason !== undefined || (isResumed === true && h !== undefined);
    if (isHeld && !this.#options.network.isBehind(this.#store.blockCount() - 1n)) return "storedVotes";
    return this.#pending.size > 0 ? "pendingValues" : undefined;
  }

  /** Enters the slot that follows the ledger with any stored votes for it, or waits if the node cannot honor them. */
  async #enterSlot(): Promise<void> {
    await this.#issued.sent();
    const slotIndex = this.#store.blockCount();
    this.#timers.cancelAll();
    this.#wait = this.#votes.findWait(slotIndex);
    if (this.#wait !== undefined) {
      const details = { blockCount: slotIndex, neededBlockCount: this.#wait.until, reason: this.waitReason };
      this.#log.warn(details, "the node cannot honor its stored votes yet, so it does not vote");
      this.#catchingUp.requireBlocks(this.#wait.until);
      return;
    }
    const { node, effects } = this.#votes.resume(slotIndex);
    this.#scp = node;
    if (this.#votes.has(slotIndex))
      this.#log.info({ slotIndex, phase: effects.messages.at(-1)?.topic.kind }, "resumed the stored votes");
    this.#options.txManager.settleByLedger();
    this.#startSlot();
    await this.#applyEffects(effects);
  }

  /** Finishes a shutdown if no values remain and no node is voting in the slot, or if the node cannot complete that work. */
  #continueDrain(): void {
    const { x, y, h, messages } = this.#scp.currentState;
    const isSlotOpen =
      h !== undefined || [x, y, ...messages.flatMap(nominatedLists)].some(({ length }) => length > 0);
    if (!this.#isVoting || !this.#options.quorum.hasQuorum) this.#drain.finish();
    else if (!isSlotOpen && !this.#hasValues) this.#drain.finishIfSettled();
  }

  /** Whether any values are pending, or are being validated and would then be proposed. */
  get #hasValues(): boolean {
    const checking = this.#drain.takesPeerValues ? this.#options.txManager.checking : 0;
    return this.#pending.size + this.#newValues.length + checking > 0;
  }

  #startSlot(): void {
    const slotIndex = this.#store.blockCount();
    if (this.isHalted) {
      const details = { blockIndex: slotIndex - 1n, blockId: bytesToHex(this.#blockIds.of(slotIndex - 1n)) };
      this.#log.warn(details, "the node has halted; restart it without --halt-at-block to continue");
    }
    void this.#replayBuffer.validate(slotIndex);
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
    for (let at = 0; at < resolved.length && this.#isVoting; at += SCP_BATCH_SIZE) {
      // The previous batch may have completed a slot.
      const batch = resolved.slice(at, at + SCP_BATCH_SIZE).filter((received) => this.#isRelevant(received));
      for (const { message, from } of batch) this.#options.peers.broadcast(message, from);
      if (batch.length > 0) await this.#handle(batch);
    }
  }

  async #handle(batch: readonly ReceivedMessage[]): Promise<void> {
    for (const { message } of batch)
      this.#options.scpLog?.write(message.message.slotIndex, { kind: "received", message });
    await this.#applyEffects(this.#scp.handle(batch.map(({ message }) => message.message)));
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

  /** Returns the values of a ballot that the node votes to prepare. It needs their block before it can accept the ballot. */
  #findLikelyValues(): readonly ConsensusValue[] | undefined {
    const { slotIndex, b, p, z } = this.#scp.currentState;
    const isOpen = z.length > 0 && b.counter > 0 && p === undefined;
    return isOpen && slotIndex === this.#store.blockCount() ? b.values : undefined;
  }

  /** Starts forming the likely block while the node waits for its peers' votes. */
  async #formEarly(): Promise<void> {
    // The error is safe to ignore, because it also stops the loop.
    await this.#flushStatements().catch(() => undefined);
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
    const candidate =
      this.#votes.findBlock(slotIndex, values) ?? (await this.#blockMaker.form(slotIndex, values));
    if (candidate === undefined) {
      this.#log.warn(
        { slotIndex, values: values.length },
        "the block's transactions are unavailable or too large for the enclave; fetching it from peers",
      );
      this.#catchingUp.requireBlocks(count + 1n);
      return;
    }
    this.#blockMaker.append(candidate);
    txManager.removeExpired(count + 1n - MAX_EXTERNALIZED_SLOTS);
    this.#startSlot();
    this.#catchingUp.recordProgress();
    this.#lastExternalizedSlot = slotIndex;
    this.#publishBlock(candidate.block, values);
    onBlock?.(candidate.block);
    if (!this.#hasValues) this.#drain.finishIfSettled();
    if (!this.#drain.isFinished && this.#votes.has(count + 1n)) await this.#enterSlot();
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
    this.#metrics.gauge("replay_buffer_bytes", this.#replayBuffer.bytes);
    this.#metrics.gauge("tx_cache_num_entries", this.#options.txManager.size);
  }
}
