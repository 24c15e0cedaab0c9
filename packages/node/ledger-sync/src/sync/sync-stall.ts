import type { Clock } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";

export const STALL_CAUSES = [
  "noQuorum",
  "noAgreement",
  "archivesUnreadable",
  "appendFailed",
  "ledgerMismatch",
] as const;

/** Explains why a ledger cannot follow the network. */
export interface SyncStall {
  /**
   * - `noQuorum`: too few peers respond.
   * - `noAgreement`: enough peers respond, but no quorum agrees on the next block.
   * - `archivesUnreadable`: a quorum has a new block, but no archive supplies it.
   * - `appendFailed`: the next block is unsafe or cannot be stored.
   * - `ledgerMismatch`: the ledger belongs to a different chain than the peers, or is longer than their chain.
   */
  readonly cause: "noQuorum" | "noAgreement" | "archivesUnreadable" | "appendFailed" | "ledgerMismatch";
  /** A description that names the peers or archives. It contains no credentials. */
  readonly reason: string;
  /** @internal The block that could not be read, if it may be an old one that newer blocks do not depend on. */
  readonly blockIndex?: bigint;
}

/** How long problems must persist to count as a stall. Peers disagree for a moment after every block. */
const GRACE_MS = 5_000;

export interface StallDetectorOptions {
  readonly clock: Clock;
  readonly log: Logger;
  readonly onStall: ((stall: SyncStall | undefined) => void) | undefined;
}

/** Reports a stall once problems have persisted, and reports the recovery. */
export class StallDetector {
  readonly #options: StallDetectorOptions;
  #failingSince: number | undefined;
  #stall: SyncStall | undefined;

  constructor(options: StallDetectorOptions) {
    this.#options = options;
  }

  get stall(): SyncStall | undefined {
    return this.#stall;
  }

  /** Records a problem in a round that started at `startedAt`. */
  failed(problem: SyncStall, startedAt: number): void {
    const { clock, log, onStall } = this.#options;
    this.#failingSince ??= startedAt;
    if (problem.cause !== "ledgerMismatch" && clock.now() - this.#failingSince < GRACE_MS) return;
    const before = this.#stall;
    this.#stall = problem;
    if (problem.cause !== before?.cause) log.error(problem, "the ledger cannot follow the network");
    if (problem.reason !== before?.reason) onStall?.(problem);
  }

  /** Records that the ledger has advanced, or that a quorum has no newer block. */
  succeeded(): void {
    this.#failingSince = undefined;
    if (this.#stall === undefined) return;
    this.#stall = undefined;
    this.#options.log.info("the ledger is following the network again");
    this.#options.onStall?.(undefined);
  }
}
