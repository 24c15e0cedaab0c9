import type { Clock } from "@mobilecoin-ts/runtime";
import { WalletServiceError } from "../engine/error.ts";
import type { ApiKey } from "./api-key.ts";

const MINUTE_MS = 60_000;

interface Allowance {
  /** The number of calls that can be made immediately. */
  readonly calls: number;
  readonly at: number;
}

/**
 * A token bucket rate limiter for each API key. A bucket holds one minute's worth of calls, and refills continuously.
 */
export class RateLimiter {
  readonly #clock: Clock;
  readonly #allowances = new Map<string, Allowance>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Counts a call against an API key's rate limit. @throws WalletServiceError `RateLimited` */
  count({ id, callsPerMinute }: ApiKey): void {
    if (callsPerMinute === undefined) return;
    const now = this.#clock.now();
    const { calls, at } = this.#allowances.get(id) ?? { calls: callsPerMinute, at: now };
    const regained = (Math.max(0, now - at) * callsPerMinute) / MINUTE_MS;
    const left = Math.min(callsPerMinute, calls + regained);
    this.#allowances.set(id, { calls: left < 1 ? left : left - 1, at: now });
    if (left >= 1) return;
    const retryAfterSeconds = Math.ceil(((1 - left) * 60) / Math.max(callsPerMinute, 1));
    throw new WalletServiceError(
      "RateLimited",
      `API key ${id} is limited to ${callsPerMinute} calls per minute: retry in ${retryAfterSeconds} s`,
      { data: { retryAfterSeconds }, retryable: true },
    );
  }
}
