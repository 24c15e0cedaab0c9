import { setImmediate, setTimeout } from "node:timers/promises";
import { type AttestationEvidence, encodeEvidence } from "@mobilecoin-ts/attestation";
import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import { archiveBlockPath, type BlockData, LedgerError, type MetadataSigners } from "@mobilecoin-ts/ledger";
import { abortable, type Clock, pause, reasonOf, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import type { Progress } from "@mobilecoin-ts/runtime/internal";
import { type Logger, type MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { type ChainStatus, reportChainStatus } from "@mobilecoin-ts/service/internal";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { ContentsSource } from "../sources/contents-source.ts";
import { claimedSigner, type EvidenceSource } from "../sources/evidence-source.ts";
import { encodeRepeatedEvidence } from "./evidence-hash.ts";
import type { EvidenceJudge } from "./evidence-verifier.ts";
import { SourceReader } from "./source-reader.ts";
import type { Violation, ViolationKind, WatcherDb } from "./watcher-db.ts";
import { observeWatcher } from "./watcher-metrics.ts";
import { WatcherProgress } from "./watcher-progress.ts";

export interface WatcherOptions {
  readonly db: WatcherDb;
  /** The archives to watch. Each is named by its URL, which is its key in the database. */
  readonly sources: readonly ContentsSource[];
  /** The evidence verifier. If omitted, evidence is stored but not verified. */
  readonly judgeEvidence?: EvidenceJudge;
  /** The nodes to request evidence from if a block's metadata has none, by archive URL. */
  readonly evidenceSources?: ReadonlyMap<string, EvidenceSource>;
  /** The keys allowed to sign metadata. By default, any key is accepted. */
  readonly metadataSigners?: MetadataSigners;
  /** Stores the full blocks from each source. By default, only ids, signatures and evidence are stored. */
  readonly storeBlockData?: boolean;
  /** The index of the last block to read. */
  readonly maxBlockHeight?: bigint;
  readonly clock?: Clock;
  /** Returns the current time in Unix seconds, used to verify evidence fetched from a node. */
  readonly unixTime?: () => bigint;
  readonly log?: Logger;
  readonly metrics?: MetricsRegistry;
  /** Returns the block count of the watcher's local ledger. Used only for metrics. */
  readonly ledgerBlockCount?: () => bigint;
  /** @internal Returns the number of deferred blocks in that ledger. Used only for metrics. */
  readonly deferredBlockCount?: () => bigint;
  /** @internal Returns the block count of a ledger whose new blocks are fetched without waiting for the next poll. */
  readonly followedBlockCount?: (() => bigint) | undefined;
  /**
   * @internal Returns the network's newest block index, once it is known. Set it if a ledger sync records the times. The
   * watcher then compares only new blocks, and stores no signatures, because readers would use the earliest time.
   */
  readonly newestBlockIndex?: () => bigint | undefined;
  readonly onViolation?: (violation: Violation) => void;
}

/** The maximum number of blocks read from a source in one call, as in the reference. */
const MAX_ROUNDS = 1_000;
/** The size of a range that is stored in one transaction, and the longest time that its first block waits for the rest. */
const RANGE_BLOCKS = 250;
const RANGE_WAIT_MS = 500;
const EVIDENCE_TIME_LIMIT_MS = 30_000;
/** The delay before checking for a gap. At the tip of the chain, the next block is normally missing. */
const END_CHECKED_AFTER_MS = 60_000;
const LEDGER_CHECK_MS = 40;
const SIGNER_LENGTH = 32;
/** The number of blocks before the newest one that count as new: at startup, and for an archive that falls behind later. */
const NEW_BLOCKS = { atStart: 10n, later: 1_000n };

function secondsNow(): bigint {
  return BigInt(Math.floor(Date.now() / 1_000));
}

/**
 * Reads every block from several archives and audits what each node published (03 section 2.13). It checks that block
 * signatures and metadata are valid, that the signing keys belong to attested enclaves, and that all archives contain
 * the same chain. After recording a violation, the watcher continues reading. However, it never skips an invalid block,
 * and instead requests that block again.
 */
export class Watcher {
  readonly #options: WatcherOptions;
  readonly #clock: Clock;
  readonly #log: Logger;
  readonly #reader: SourceReader;
  readonly #progress: WatcherProgress;
  readonly #countViolation: ((violation: Violation) => void) | undefined;
  /** The first known value of `newestBlockIndex`. */
  #newestAtStart: bigint | undefined;

  constructor(options: WatcherOptions) {
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#log = options.log ?? silentLogger;
    this.#reader = new SourceReader(this.#clock);
    this.#progress = new WatcherProgress(this.#clock, this.#log, options.maxBlockHeight);
    const { db, metrics, ledgerBlockCount } = options;
    const { failures } = this.#reader;
    this.#countViolation = metrics && observeWatcher(metrics, { db, failures, ledgerBlockCount });
    if (metrics !== undefined) reportChainStatus(metrics, "watcher", () => this.#chainStatus);
  }

  /** The position of the archive that is furthest ahead, because one signature gives a block its timestamp. */
  get #chainStatus(): ChainStatus {
    const { db, sources, ledgerBlockCount, deferredBlockCount } = this.#options;
    const counts = sources.map(({ name }) => (db.lastSynced(name) ?? 0n) + 1n);
    const [servedBlocks = 0n] = counts.toSorted((a, b) => Number(b - a));
    const sourceBlocks = ledgerBlockCount && ledgerBlockCount() + (deferredBlockCount?.() ?? 0n);
    const isWaiting =
      servedBlocks < (sourceBlocks ?? 0n) || sources.every(({ name }) => this.failures.has(name));
    return { servedBlocks, sourceBlocks, waitingFor: isWaiting ? "archives" : undefined };
  }

  /** The last error of each source that could not be read to its end, by name. Healthy sources are omitted. */
  get failures(): ReadonlyMap<string, string> {
    return this.#reader.failures;
  }

  /** @internal The progress of the source that will take longest to read, or undefined if none is far behind. */
  get progress(): Progress | undefined {
    return this.#progress.slowest;
  }

  /**
   * Reads up to 1000 blocks from each source, stopping at its end or at `maxBlockHeight`. Errors are reported in
   * `failures`.
   *
   * @returns the total number of blocks read from all sources.
   */
  async syncOnce(signal?: AbortSignal): Promise<number> {
    const counts = await Promise.all(
      this.#options.sources.map((source) => this.#syncSource(source, 0, signal)),
    );
    return counts.reduce((sum, count) => sum + count, 0);
  }

  /** Watches until the signal is aborted. A hanging source does not block the others. */
  async run(signal: AbortSignal, pollIntervalMs = 1_000): Promise<void> {
    await Promise.all(
      this.#options.sources.map(async (source) => {
        while (!signal.aborted) {
          try {
            const ledgerCount = this.#options.followedBlockCount?.();
            if ((await this.#syncSource(source, END_CHECKED_AFTER_MS, signal)) === MAX_ROUNDS) continue;
            await this.#waitForPoll(source, ledgerCount, pollIntervalMs, signal);
          } catch (error) {
            if (signal.aborted) return;
            this.#log.error(
              { source: source.name, reason: reasonOf(error) },
              "failed to watch a source, because the watcher's database failed; check whether its disk is full",
            );
            await pause(this.#clock, pollIntervalMs, signal);
          }
        }
      }),
    );
  }

  /**
   * Waits for one interval, or until the followed ledger receives the source's next block. A source that is already
   * behind that ledger waits for the whole interval, so each block causes at most one early request.
   */
  async #waitForPoll(
    source: ContentsSource,
    countBeforePoll: bigint | undefined,
    intervalMs: number,
    signal: AbortSignal,
  ): Promise<void> {
    const { db, followedBlockCount } = this.#options;
    const next = (db.lastSynced(source.name) ?? 0n) + 1n;
    if (followedBlockCount === undefined || (countBeforePoll ?? 0n) > next)
      return pause(this.#clock, intervalMs, signal);
    for (let leftMs = intervalMs; ; leftMs -= LEDGER_CHECK_MS) {
      await pause(this.#clock, Math.min(leftMs, LEDGER_CHECK_MS), signal);
      if (leftMs <= LEDGER_CHECK_MS || signal.aborted || followedBlockCount() > next) return;
    }
  }

  /** Returns the next block to read from a source, or undefined while it is not known which blocks are new. */
  #findNextIndex(source: ContentsSource): bigint | undefined {
    const { db, newestBlockIndex, followedBlockCount } = this.#options;
    // The standalone watcher starts at block 1, because the origin block is not signed.
    const next = (db.lastSynced(source.name) ?? 0n) + 1n;
    if (newestBlockIndex === undefined) return next;
    this.#newestAtStart ??= newestBlockIndex();
    if (this.#newestAtStart === undefined) return undefined;
    const limits = [
      this.#newestAtStart - NEW_BLOCKS.atStart,
      (followedBlockCount?.() ?? 0n) - NEW_BLOCKS.later,
    ];
    return limits.reduce((a, b) => (a > b ? a : b), next);
  }

  /**
   * Syncs new blocks from one source, and returns the number of blocks read.
   *
   * @param endCheckedAfterMs How long to wait for a missing block before checking whether the source has ended or has a
   * gap.
   */
  async #syncSource(
    source: ContentsSource,
    endCheckedAfterMs: number,
    signal: AbortSignal | undefined,
  ): Promise<number> {
    const first = this.#findNextIndex(source);
    if (first === undefined) return 0;
    let read = 0;
    const readNext = () => this.#read(source, first + BigInt(read), endCheckedAfterMs, signal);
    for (let next: ReturnType<typeof readNext> | undefined = readNext(); next !== undefined;) {
      const range: BlockData[] = [];
      let deadline: Promise<"late"> | undefined;
      while (next !== undefined && range.length < RANGE_BLOCKS) {
        const data: BlockData | "late" | undefined = await (deadline ? Promise.race([next, deadline]) : next);
        if (data === "late") break;
        if (data !== undefined) range.push(data);
        next = data !== undefined && ++read < MAX_ROUNDS ? readNext() : undefined;
        deadline ??= setTimeout(RANGE_WAIT_MS, "late" as const, { ref: false });
      }
      this.#processRange(source.name, range);
      this.#progress.update(source, first + BigInt(read));
      await setImmediate();
    }
    if (read === MAX_ROUNDS && !signal?.aborted) this.#progress.start(source, first + BigInt(read));
    else this.#progress.stop(source);
    signal?.throwIfAborted();
    await this.#requestEvidence(source.name, signal);
    return read;
  }

  /**
   * Requests evidence for signers that have none in the metadata (03 section 2.13.3). A failed request is retried
   * later.
   */
  async #requestEvidence(sourceUrl: string, signal: AbortSignal | undefined): Promise<void> {
    const { db, evidenceSources } = this.#options;
    const fetchEvidence = evidenceSources?.get(sourceUrl);
    const queued = db.queuedSigners(sourceUrl);
    if (fetchEvidence === undefined || queued.length === 0) return;
    try {
      const evidence = await withTimeLimit(
        this.#clock,
        EVIDENCE_TIME_LIMIT_MS,
        signal,
        "the request timed out",
        (limited) => abortable(fetchEvidence(limited), limited),
      );
      const signer = claimedSigner(evidence);
      if (signer.length !== SIGNER_LENGTH)
        throw new Error("the evidence does not contain a block-signing key");
      db.recordShown(sourceUrl, signer, encodeEvidence(evidence));
      this.#verifyFetchedEvidence(sourceUrl, evidence, signer, queued);
    } catch (error) {
      signal?.throwIfAborted();
      this.#log.warn({ source: sourceUrl, reason: reasonOf(error) }, "failed to fetch evidence from a node");
    }
  }

  #verifyFetchedEvidence(
    sourceUrl: string,
    evidence: AttestationEvidence,
    signer: Uint8Array,
    queued: readonly Uint8Array[],
  ): void {
    const { db, judgeEvidence, unixTime = secondsNow } = this.#options;
    if (judgeEvidence === undefined) return;
    const firstBlocks = new Map(
      db
        .signers()
        .flatMap((record) =>
          record.sourceUrl === sourceUrl ? [[bytesToHex(record.signer), record.firstBlock] as const] : [],
        ),
    );
    for (const signingKey of queued) {
      const blockIndex = firstBlocks.get(bytesToHex(signingKey)) ?? 0n;
      let broken: Pick<Violation, "kind" | "detail"> | undefined;
      if (compareBytes(signingKey, signer) !== 0) {
        const detail = `no evidence for signer ${bytesToHex(signingKey)}, and the node no longer uses that key`;
        broken = { kind: "EvidenceMissing", detail };
      } else {
        try {
          judgeEvidence(evidence, unixTime());
        } catch (error) {
          broken = { kind: "EvidenceInvalid", detail: reasonOf(error) };
        }
      }
      if (broken === undefined) continue;
      const violation: Violation = { blockIndex, sourceUrl, ...broken };
      db.addViolation(violation);
      this.#report([violation]);
    }
  }

  /** Reads a block of a source. Returns undefined at its end or after an error. */
  async #read(
    source: ContentsSource,
    index: bigint,
    endCheckedAfterMs: number,
    signal: AbortSignal | undefined,
  ): Promise<BlockData | undefined> {
    const { maxBlockHeight } = this.#options;
    if (signal?.aborted || (maxBlockHeight !== undefined && index > maxBlockHeight)) {
      this.#reader.cancel(source);
      return undefined;
    }
    try {
      return await this.#reader.read(source, index, endCheckedAfterMs, signal);
    } catch (error) {
      if (signal?.aborted) return undefined;
      this.#log.warn(
        { source: source.name, block: index.toString(), reason: reasonOf(error) },
        "failed to read a block",
      );
      if (error instanceof LedgerError && error.code === "InvalidBlockReceived") {
        this.#recordInvalidBlock(source.name, index, error);
      }
      return undefined;
    }
  }

  /** Audits and stores consecutive blocks in one transaction, and then reports their violations. */
  #processRange(sourceUrl: string, range: readonly BlockData[]): void {
    if (range.length === 0) return;
    this.#report(
      this.#options.db.inTransaction(() => range.flatMap((data) => this.#processBlock(sourceUrl, data))),
    );
  }

  #recordInvalidBlock(sourceUrl: string, blockIndex: BlockIndex, error: LedgerError): void {
    const detail = error.cause === undefined ? error.message : `${error.message}: ${reasonOf(error.cause)}`;
    const violation: Violation = { blockIndex, sourceUrl, kind: "InvalidBlock", detail };
    this.#options.db.addViolation(violation);
    this.#report([violation]);
  }

  #processBlock(sourceUrl: string, data: BlockData): readonly Violation[] {
    const { db, newestBlockIndex } = this.#options;
    const { block } = data;
    const signature = newestBlockIndex === undefined ? data.signature : undefined;
    const violations: Violation[] = [];
    const note = (kind: ViolationKind, detail: string) =>
      violations.push({ blockIndex: block.index, sourceUrl, kind, detail });
    this.#checkChain(sourceUrl, data, note);
    const evidence = this.#checkTrust(sourceUrl, data, note);
    db.record({
      sourceUrl,
      blockIndex: block.index,
      blockId: block.id,
      signature: signature && { sourceUrl, archiveFilename: archiveBlockPath(block.index), signature },
      evidence,
      askForEvidence: evidence === undefined && this.#canRequestEvidence(sourceUrl),
      violations,
      data: this.#options.storeBlockData === true ? data : undefined,
    });
    return violations;
  }

  #canRequestEvidence(sourceUrl: string): boolean {
    return this.#options.evidenceSources?.has(sourceUrl) === true;
  }

  #checkChain(
    sourceUrl: string,
    { block }: BlockData,
    note: (kind: ViolationKind, detail: string) => void,
  ): void {
    const { db, sources } = this.#options;
    const parent = db.blockId(block.index - 1n, sourceUrl);
    if (parent !== undefined && compareBytes(parent, block.parentId) !== 0) {
      note("ParentMismatch", "the parent id does not match the previous block in the same archive");
    }
    for (const { name } of sources) {
      const other = db.blockId(block.index, name);
      if (other !== undefined && compareBytes(other, block.id) !== 0) {
        note(
          "BlockMismatch",
          `${name} has block ${bytesToHex(other)}, but this archive has ${bytesToHex(block.id)}`,
        );
      }
    }
  }

  /**
   * Checks the chain of trust in 03 section 2.14: signature, key, evidence and measurement. The signature itself has
   * already been verified.
   */
  #checkTrust(
    sourceUrl: string,
    { block, signature, metadata }: BlockData,
    note: (kind: ViolationKind, detail: string) => void,
  ): { readonly signer: Uint8Array; readonly bytes: Uint8Array } | undefined {
    const { judgeEvidence, metadataSigners } = this.#options;
    if (metadata !== undefined) {
      if (compareBytes(metadata.contents.blockId, block.id) !== 0) {
        note("MetadataMismatch", "the metadata belongs to a different block");
      }
      try {
        metadataSigners?.validate(metadata, block.index);
      } catch (error) {
        note("MetadataSigner", reasonOf(error));
      }
    }
    const evidence = metadata?.contents.attestationEvidence;
    if (evidence === undefined) {
      if (signature !== undefined && judgeEvidence !== undefined && !this.#canRequestEvidence(sourceUrl)) {
        note("EvidenceMissing", "the block is signed, but there is no evidence for the signer");
      }
      return undefined;
    }
    if (judgeEvidence !== undefined) {
      try {
        const attestedKey = judgeEvidence(evidence, signature?.signedAt);
        if (signature !== undefined && compareBytes(attestedKey, signature.signer) !== 0) {
          note(
            "SignerNotInEvidence",
            `signed by ${bytesToHex(signature.signer)}, but the evidence is for ${bytesToHex(attestedKey)}`,
          );
        }
      } catch (error) {
        note("EvidenceInvalid", reasonOf(error));
      }
    }
    return signature && { signer: signature.signer, bytes: encodeRepeatedEvidence(evidence) };
  }

  #report(violations: readonly Violation[]): void {
    for (const violation of violations) {
      const { blockIndex, sourceUrl, kind, detail } = violation;
      this.#log.error(
        { block: blockIndex.toString(), source: sourceUrl, kind, detail },
        "rule violation detected",
      );
      this.#countViolation?.(violation);
      this.#options.onViolation?.(violation);
    }
  }
}
