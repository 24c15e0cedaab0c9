import { EventEmitter, once } from "node:events";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { AuditEntries } from "../engine/engine.ts";
import { Journal, type JournalEntry } from "../records/journal.ts";
import type { Approval } from "./approval.ts";
import { type GuardEntry, guardEntry } from "./guard-entry.ts";
import type { Payout } from "./payout.ts";
import { MEMORY_MS, PayoutTracker } from "./payout-tracker.ts";

/** The state of an approval after a change. */
export interface ApprovalChange {
  /** The position of the change in the audit log. */
  readonly position: number;
  readonly approval: Approval;
}

/**
 * The permanent record of the actions taken with each API key. Today's payout totals and the approvals are derived from
 * its recent entries.
 */
export class AuditLog {
  readonly payouts = new PayoutTracker();
  readonly #journal: Journal<GuardEntry>;
  readonly #clock: Clock;
  readonly #events = new EventEmitter().setMaxListeners(0);
  #changes: readonly ApprovalChange[] = [];

  private constructor(journal: Journal<GuardEntry>, clock: Clock) {
    this.#journal = journal;
    this.#clock = clock;
  }

  /**
   * Opens the audit log.
   *
   * @param clock The source of the current time, in milliseconds since the Unix epoch.
   */
  static async open(entries: AuditEntries, clock: Clock): Promise<AuditLog> {
    const journal = new Journal(entries, guardEntry);
    const log = new AuditLog(journal, clock);
    const since = clock.now() - MEMORY_MS;
    for (const entry of await journal.readBack(({ at }) => at >= since)) log.#apply(entry);
    return log;
  }

  /** Appends an entry, and returns its position once it is durable. */
  async add(entry: Omit<GuardEntry, "at">): Promise<number> {
    const value = { ...entry, at: this.#clock.now() };
    const position = await this.#journal.append(value);
    this.#apply({ position, value });
    return position;
  }

  #apply(entry: JournalEntry<GuardEntry>): void {
    const approval = this.payouts.add(entry);
    if (approval === undefined) return;
    const since = entry.value.at - MEMORY_MS;
    const remembered = this.#changes.filter((change) => change.approval.askedAt >= since);
    this.#changes = [...remembered, { position: entry.position, approval }];
    this.#events.emit("approval");
  }

  /** The number of entries. */
  get length(): number {
    return this.#journal.length;
  }

  /** Returns up to `limit` entries, starting at a zero-based position. */
  read(from: number, limit: number): Promise<readonly JournalEntry<GuardEntry>[]> {
    return this.#journal.read(from, limit);
  }

  spentToday(by: string, tokenId: bigint, except?: Payout): bigint {
    return this.payouts.spentToday(by, tokenId, this.#clock.now(), except);
  }

  /** The recent approvals, in the order in which they were requested. */
  get approvals(): readonly Approval[] {
    return this.payouts.approvals(this.#clock.now());
  }

  approval(id: number): Approval | undefined {
    return this.approvals.find((approval) => approval.id === id);
  }

  approvalFor(by: string, payout: Payout): Approval | undefined {
    return this.payouts.approvalFor(by, payout, this.#clock.now());
  }

  /** Returns the recent approval changes after a position in the log. */
  approvalChanges(after: number): readonly ApprovalChange[] {
    return this.#changes.filter(({ position }) => position > after);
  }

  /** Resolves at the next approval change. @throws AbortError if the signal aborts. */
  async nextApprovalChange(signal?: AbortSignal): Promise<void> {
    await once(this.#events, "approval", signal === undefined ? {} : { signal });
  }
}
