import { createHash } from "node:crypto";
import type { RateLimiter } from "@mobilecoin-ts/service";
import { WalletServiceError } from "../model/error.ts";
import type { ApiKey } from "./api-key.ts";

/** The number of cancel requests that are remembered. A repeat of an older one counts as new. */
const MAX_REMEMBERED = 10_000;

/**
 * Enforces the rate limits of API keys. A rejected cancel request stores no stop, so neither ordinary calls nor the
 * polls of other cancellations may use up its allowance. Each of the three has an allowance of the key's limit.
 */
export class CallLimits {
  readonly #limiter: RateLimiter;
  /** The hashes of the admitted cancel requests, oldest first. */
  readonly #admitted = new Set<string>();

  constructor(limiter: RateLimiter) {
    this.#limiter = limiter;
  }

  /** Counts a call. For `pollId`, see `GuardedCall`. @throws WalletServiceError `RateLimited` */
  count({ id, callsPerMinute }: ApiKey, pollId: string | undefined): void {
    if (callsPerMinute === undefined) return;
    if (pollId === undefined) {
      this.#take(id, callsPerMinute, "calls");
      return;
    }
    const hash = createHash("sha256").update(`${id} ${pollId}`).digest("base64");
    this.#take(id, callsPerMinute, `${this.#admitted.has(hash) ? "repeated" : "new"} cancel requests`);
    const [oldest = hash] = this.#admitted.add(hash);
    if (this.#admitted.size > MAX_REMEMBERED) this.#admitted.delete(oldest);
  }

  #take(id: string, limit: number, kind: string): void {
    const retryAfterSeconds = this.#limiter.count(`${id} ${kind}`, limit);
    if (retryAfterSeconds === undefined) return;
    throw new WalletServiceError(
      "RateLimited",
      `API key ${id} is limited to ${limit} ${kind} per minute: retry in ${retryAfterSeconds} s`,
      { data: { retryAfterSeconds }, retryable: true },
    );
  }
}
