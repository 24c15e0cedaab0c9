/**
 * Decides when a backup replaces the active server. It counts only time during which the backup itself kept writing to
 * the database, because an outage or a freeze of the backup says nothing about the holder.
 *
 * With the default timeout, a backup waits 0 to 3 seconds after a clean stop, 15 to 18 seconds for a silent holder, and 20
 * seconds for a stalled one. Each takeover adds an invocation, so the third within a day waits 15 seconds longer, the
 * fourth 45 and the fifth 105, up to 30 minutes. A takeover after a clean stop is never delayed.
 */
import type { LeaseRecord } from "@mobilecoin-ts/recovery/internal";

/** The number of takeovers per day that are not delayed. */
const PROMPT_TAKEOVERS = 2;
/** The longest additional delay, in lease timeouts. With the default timeout, it is 30 minutes. */
const MAX_BACKOFF = 120;
/** The remaining durations are in lease timeouts too. This one is the longest gap within a continuous observation. */
const MAX_GAP = 1 / 3;
const STALL_TIMEOUT = 4 / 3;
/** The head start of a backup that can already scan the next block, whose ledger is therefore known to be growing. */
const HEAD_START = 1 / 5;

/** A backup's ledger, compared with the key's next block. It is `ahead` if the backup could scan that block now. */
export type LedgerPosition = "behind" | "current" | "ahead";

/** A `silent` holder sends no heartbeat. A `stalled` one does, but does not store a block that the backup has. */
export type TakeoverReason = "released" | "silent" | "stalled";

/** Measures how long a value has stayed the same. */
class Stopwatch {
  #value: string | undefined;
  #since = 0;

  /** Returns the time since the value changed. An undefined value restarts the measurement. */
  read(value: string | undefined, now: number): number {
    if (value === undefined || value !== this.#value) this.#since = now;
    this.#value = value;
    return now - this.#since;
  }
}

export class TakeoverTimer {
  readonly #timeoutMs: number;
  #silence = new Stopwatch();
  #stall = new Stopwatch();
  #observedAtMs = Number.NEGATIVE_INFINITY;
  /** The total time of observation, without the gaps. */
  #watchedMs = 0;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Discards the observations so far. */
  reset(): void {
    this.#silence = new Stopwatch();
    this.#stall = new Stopwatch();
  }

  /** Records an observation at a monotonic time, and returns the reason for a takeover if one is due. */
  observe(lease: LeaseRecord, ledger: LedgerPosition, nowMs: number): TakeoverReason | undefined {
    const gapMs = nowMs - this.#observedAtMs;
    this.#observedAtMs = nowMs;
    if (gapMs <= MAX_GAP * this.#timeoutMs) this.#watchedMs += gapMs;
    const now = this.#watchedMs / this.#timeoutMs;
    const { epoch, state, heartbeat, nextBlock, recentTakeovers } = lease;
    const silence = this.#silence.read(`${epoch} ${heartbeat}`, now);
    const stall = this.#stall.read(ledger === "ahead" ? `${epoch} ${nextBlock}` : undefined, now);
    if (state === "unleased" || ledger === "behind") return undefined;
    const headStart = ledger === "ahead" ? 0 : HEAD_START;
    if (state === "released") return silence >= headStart ? "released" : undefined;
    const backoff = Math.min(2 ** Math.max(recentTakeovers + 1 - PROMPT_TAKEOVERS, 0) - 1, MAX_BACKOFF);
    const delay = backoff + headStart;
    if (silence >= 1 + delay) return "silent";
    return stall >= STALL_TIMEOUT + delay ? "stalled" : undefined;
  }
}
