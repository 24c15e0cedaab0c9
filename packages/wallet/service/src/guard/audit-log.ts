import { setImmediate } from "node:timers/promises";
import { readJson } from "@mobilecoin-ts/documents";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import type { AuditEntries } from "../model/engine.ts";
import { jsonLine } from "../model/shapes.ts";
import { upgradeAuditEntry } from "../storage/migrations/released-audit-entries.ts";
import { createId } from "./approval.ts";
import { Approvals, MEMORY_MS, type TrackedApproval } from "./approvals.ts";
import { type GuardEntry, guardEntry } from "./guard-entry.ts";
import { dayOf, LimitUsage } from "./limit-usage.ts";

const ENTRIES_PER_READ = 200;

/** How far the clock can be set back after a start without the limit usage of that time being unknown, in milliseconds. */
const CLOCK_STEP_MS = 3_600_000;

/** How long the entry of a polled call stands for its repeats, in milliseconds. */
const REPEAT_MS = 3_600_000;

/** The maximum number of entries whose repeats are recognized. */
const MAX_POLLED = 10_000;

type NewEntry = Omit<GuardEntry, "at" | "event">;

/** The permanent record of the actions taken with each API key. Limit usage and approvals are views of it. */
export class AuditLog {
  readonly usage = new LimitUsage();
  readonly requests = new Approvals();
  readonly #entries: AuditEntries;
  readonly #clock: Clock;
  /** The time at which each entry of a polled call was last appended, oldest first. */
  readonly #polled = new Map<string, number>();

  private constructor(entries: AuditEntries, clock: Clock) {
    this.#entries = entries;
    this.#clock = clock;
  }

  /**
   * Opens the audit log, and replays its recent entries one batch at a time.
   *
   * @param clock The source of the current time, in milliseconds since the Unix epoch.
   */
  static async open(entries: AuditEntries, clock: Clock): Promise<AuditLog> {
    const log = new AuditLog(entries, clock);
    const now = clock.now();
    for (let from = await log.#findStart(now - MEMORY_MS); from < log.length; from += ENTRIES_PER_READ) {
      for (const { position, value } of await log.read(from, ENTRIES_PER_READ)) {
        if (value.at >= now - MEMORY_MS) log.requests.apply(upgradeAuditEntry(position, value));
        if (dayOf(value.at) >= dayOf(now - CLOCK_STEP_MS)) log.usage.apply(value);
      }
      // SQLite never waits for the event loop.
      await setImmediate();
    }
    return log;
  }

  /** Returns a position that precedes all entries since `time`. */
  async #findStart(time: number): Promise<number> {
    for (let from = this.length - ENTRIES_PER_READ; from > 0; from -= ENTRIES_PER_READ) {
      const [entry] = await this.read(from, 1);
      if (entry !== undefined && entry.value.at < time) return from;
    }
    return 0;
  }

  /** Appends an entry, and returns its position once it is durable. */
  async add(entry: NewEntry): Promise<number> {
    const event = entry.approval === undefined ? undefined : createId();
    const value = { ...entry, at: this.#clock.now(), event };
    const position = await this.#entries.append(jsonLine(guardEntry.write(value)));
    this.usage.apply(value);
    this.requests.apply(value);
    return position;
  }

  /** Appends the entry of a polled call, unless it repeats a recent one. An entry with `isNew` is always appended. */
  async addPolled(entry: NewEntry, isNew = false): Promise<void> {
    const name = jsonLine(guardEntry.write({ ...entry, at: 0 }));
    const [last, now] = [this.#polled.get(name), systemClock.now()];
    if (!isNew && last !== undefined && now - last < REPEAT_MS) return;
    await this.add(entry);
    this.#polled.delete(name);
    const [oldest] = this.#polled.set(name, now).keys();
    if (oldest !== undefined && this.#polled.size > MAX_POLLED) this.#polled.delete(oldest);
  }

  /** The number of entries. */
  get length(): number {
    return this.#entries.length;
  }

  /** Returns up to `limit` entries, starting at a zero-based position. */
  async read(from: number, limit: number): Promise<readonly { position: number; value: GuardEntry }[]> {
    const lines = await this.#entries.read(from, limit);
    return lines.map((line, i) => ({ position: from + i, value: readJson(line, guardEntry) }));
  }

  /** The recent approvals, in the order in which they were requested. */
  get approvals(): readonly TrackedApproval[] {
    return this.requests.list(this.#clock.now());
  }

  approval(id: number): TrackedApproval | undefined {
    return this.approvals.find((approval) => approval.id === id);
  }
}
