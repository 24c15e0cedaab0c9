/**
 * A node that has lost its votes sends no statement until its peers have decided the slot that was open (ADR 0021). The wait
 * and its end are stored with the votes, so both survive a restart, and neither survives another loss.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type Clock, pause } from "@mobilecoin-ts/runtime";
import type { QuorumSet } from "@mobilecoin-ts/scp";
import type { NodeLog } from "../node-log.ts";
import type { PeerSurvey } from "../survey/peer-survey.ts";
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
    return until === undefined
      ? "the node has lost its votes, and the peers that respond do not form a quorum without it; start the other validators, or if they need this node, see mobilecoin consensus-tool waive-lost-votes --help"
      : `the node has lost its votes, so it waits until its peers have decided block ${until - 1n} and it has fetched that block; on an idle network, send a payment`;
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
    if (waiver !== undefined) this.#waive(waiver.blockId, stored?.isPending ?? waiver.followsLoss);
    this.#running = this.#run().catch(onFatal);
  }

  async #run(): Promise<void> {
    const { files, store, quorumSet, clock } = this.#options;
    const { signal } = this.#stopping;
    using survey = this.#options.survey;
    const ownSlot = store.blockCount();
    while (this.#wait?.isPending && !signal.aborted) {
      const slot = findOpenSlot(await survey.poll(store.blockCount() - 1n, signal), quorumSet, store);
      let { until } = this.#wait;
      if (slot !== undefined) {
        const needed = slot > ownSlot ? slot + 1n : ownSlot + 1n;
        if (until === undefined || needed < until) until = needed;
      }
      this.#waitUntil(until);

      const waiver = await files.takeWaiver();
      if (waiver !== undefined) this.#waive(waiver.blockId, true);
      await pause(clock, POLL_INTERVAL_MS, signal);
    }
  }

  #waive(blockId: string, coversLoss: boolean): void {
    const { store, log } = this.#options;
    if (!this.#wait?.isPending) return;
    const latestBlockId = bytesToHex(store.latestBlock().id);
    if (coversLoss && blockId === latestBlockId) {
      log.warn({ blockId }, "an operator has waived the wait for lost votes");
      this.#waitUntil(store.blockCount());
    } else {
      log.warn(
        { blockId, latestBlockId },
        "discarded a waiver that is for another block or predates the loss of the votes",
      );
    }
  }

  /** Compares the ledger with the end of the wait. Any change is stored before it takes effect. */
  #waitUntil(until: bigint | undefined): void {
    const { votes, store, log } = this.#options;
    const before = this.#wait;
    const isPending = until === undefined || store.blockCount() < until;
    if (before?.isPending === isPending && before.until === until) return;
    votes.writeWait({ until, isPending });
    this.#wait = { until, isPending };
    if (isPending) log.warn({ reason: this.reason }, "the node has lost its votes, so it does not vote yet");
    else if (before !== undefined) log.info({ blockCount: until }, "the wait for lost votes has ended");
  }
}
