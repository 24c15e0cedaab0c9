/**
 * A node that has lost its votes sends no statement until its peers have decided the slot that was open (ADR 0021). The wait
 * and its end are stored with the votes, so both survive a restart, and neither survives another loss.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type Clock, pause } from "@mobilecoin-ts/runtime";
import type { QuorumSet } from "@mobilecoin-ts/scp";
import type { NodeLog } from "../node-log.ts";
import type { PeerObservation, PeerSurvey } from "../survey/peer-survey.ts";
import { findOpenSlot } from "./open-slot.ts";
import type { StoredWait, VoteDatabase } from "./vote-database.ts";
import type { VoteFiles } from "./vote-files.ts";

const POLL_INTERVAL_MS = 1_000;

export interface LostVotesOptions {
  readonly votes: VoteDatabase;
  readonly files: VoteFiles;
  /** Whether the operator has declared that the node voted before, although it has no mark. */
  readonly isDeclared: boolean;
  readonly store: Pick<LedgerStore, "block" | "blockCount" | "latestBlock">;
  readonly quorumSet: QuorumSet;
  readonly survey: Pick<PeerSurvey, "poll"> & Disposable;
  readonly clock: Clock;
  readonly log: NodeLog;
  readonly onFatal: (error: unknown) => void;
}

/** Detects lost votes, and determines when the node may vote again. */
export class LostVotes implements AsyncDisposable {
  readonly #options: LostVotesOptions;
  readonly #stopping = new AbortController();
  #wait: StoredWait | undefined;
  #hasPolled = false;
  #running: Promise<void> | undefined;

  private constructor(options: LostVotesOptions) {
    this.#options = options;
  }

  /** Starts or resumes the wait if one is needed. @throws NodeError `Votes`, and the file system's errors */
  static async start(options: LostVotesOptions): Promise<LostVotes> {
    const lostVotes = new LostVotes(options);
    // No other node relies on the votes of a node that decides alone.
    if (options.quorumSet.members.length > 0) await lostVotes.#start();
    return lostVotes;
  }

  /** The reason why the node must not vote, or undefined if it may. */
  get reason(): string | undefined {
    if (!this.#wait?.isPending) return undefined;
    const { until } = this.#wait;
    if (until !== undefined)
      return `the node has lost its votes, so it waits until its peers have decided block ${until - 1n} and it has fetched that block; on an idle network, send a payment through another node; if the block exists, check that the archives in tx_source_urls have it`;
    return this.#hasPolled
      ? "the node has lost its votes, and the peers that respond do not form a quorum without it; if this persists, start the other validators, let them catch up, and list all that their quorums need in this node's broadcast_peers or known_peers; if every quorum needs this node, see mobilecoin consensus-tool waive-lost-votes --help"
      : "the node has lost its votes, and is polling its peers";
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stopping.abort();
    await this.#running;
  }

  async #start(): Promise<void> {
    const { votes, files, isDeclared, onFatal } = this.#options;
    // Take the waiver first, so that a crash cannot leave an outdated one next to a new wait.
    const waiver = await files.takeWaiver();
    const hasVotes = votes.read().length > 0;
    const stored = votes.readWait();
    const isLost = stored !== undefined || (!hasVotes && (isDeclared || files.isMarked));
    if (isLost) this.#waitUntil(stored?.until);
    if (isLost || hasVotes) files.mark();

    const coversLoss = this.#wait?.isPending && (stored?.isPending ?? waiver?.followsLoss);
    if (waiver !== undefined && !coversLoss)
      this.#discard(waiver.blockId, "the waiver does not cover a current loss of the votes");
    this.#running = this.#run(coversLoss ? waiver?.blockId : undefined).catch(onFatal);
  }

  /** Polls until the wait ends. Each waiver is taken before a poll, and is applied or discarded after that poll. */
  async #run(waivedAtStart: string | undefined): Promise<void> {
    const { files, store, quorumSet, clock } = this.#options;
    const { signal } = this.#stopping;
    using survey = this.#options.survey;
    const ownSlot = store.blockCount();
    let waivedBlockId = waivedAtStart;
    while (this.#wait?.isPending && !signal.aborted) {
      waivedBlockId ??= (await files.takeWaiver())?.blockId;
      const polledIndex = store.blockCount() - 1n;
      const peers = await survey.poll(polledIndex, signal);

      const slot = findOpenSlot(peers, quorumSet, store);
      let { until } = this.#wait;
      if (slot !== undefined) {
        const needed = slot > ownSlot ? slot + 1n : ownSlot + 1n;
        if (until === undefined || needed < until) until = needed;
      }
      this.#waitUntil(until);
      if (!this.#hasPolled && !signal.aborted) {
        this.#hasPolled = true;
        if (until === undefined) this.#logWait();
      }

      if (waivedBlockId !== undefined) {
        const objection = this.#findObjection(waivedBlockId, polledIndex, peers);
        if (objection === undefined) this.#waive(waivedBlockId, peers);
        else this.#discard(waivedBlockId, objection);
        waivedBlockId = undefined;
      }
      await pause(clock, POLL_INTERVAL_MS, signal);
    }
  }

  /** Returns the reason why a waiver must not apply, or undefined if there is none. */
  #findObjection(
    blockId: string,
    polledIndex: bigint,
    peers: readonly PeerObservation[],
  ): string | undefined {
    // An interrupted poll makes every peer appear silent.
    if (this.#stopping.signal.aborted) return "the node stopped while it polled its peers";
    const { id, index } = this.#options.store.latestBlock();
    if (index !== polledIndex) return "the ledger grew while the node polled its peers";
    if (bytesToHex(id) !== blockId) return `the ledger ends at another block, ${bytesToHex(id)}`;
    const conflicts = peers.flatMap((peer) => this.#findConflict(peer) ?? []);
    return conflicts.length > 0 ? conflicts.join("; ") : undefined;
  }

  /** Describes a block that the peer has and this node lacks, if any. A peer counts whatever its state or quorum set. */
  #findConflict({ node, response, partial }: PeerObservation): string | undefined {
    const { store } = this.#options;
    const { blockCount = 0n, block } = response ?? partial ?? {};
    if (block !== undefined && block.id !== bytesToHex(store.block(block.index).id))
      return `peer ${node.responderId} has another block at index ${block.index}, ${block.id}`;
    if (blockCount > store.blockCount())
      return `peer ${node.responderId} has a longer ledger (${blockCount} blocks, and this node has ${store.blockCount()})`;
    if (response !== undefined && response.signedSlot > store.blockCount())
      return `peer ${node.responderId} has already voted on block ${response.signedSlot}`;
    return undefined;
  }

  #waive(blockId: string, peers: readonly PeerObservation[]): void {
    const { files, store, log } = this.#options;
    const silentPeers = peers
      .filter(({ response }) => response === undefined)
      .map(({ node }) => node.responderId);
    log.warn({ blockId, silentPeers }, "an operator has waived the wait for lost votes");
    this.#waitUntil(store.blockCount());
    files.writeWaiverResult({ objection: undefined, silentPeers });
  }

  #discard(blockId: string, objection: string): void {
    const { files, log } = this.#options;
    log.warn({ blockId, reason: objection }, "discarded a waiver");
    files.writeWaiverResult({ objection });
  }

  /** Compares the ledger with the end of the wait. Any change is stored before it takes effect. */
  #waitUntil(until: bigint | undefined): void {
    const { votes, store, log } = this.#options;
    const before = this.#wait;
    const isPending = until === undefined || store.blockCount() < until;
    if (before?.isPending === isPending && before.until === until) return;
    votes.writeWait({ until, isPending });
    this.#wait = { until, isPending };
    if (isPending) this.#logWait();
    else if (before !== undefined) log.info({ blockCount: until }, "the wait for lost votes has ended");
  }

  #logWait(): void {
    this.#options.log.warn({ reason: this.reason }, "the node has lost its votes, so it does not vote yet");
  }
}
