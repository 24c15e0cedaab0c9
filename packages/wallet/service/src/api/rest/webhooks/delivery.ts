import { type Clock, createSteadyClock, growingPause, pause, type SteadyClock } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import type { StoredValue } from "../../../storage/stored-value.ts";
import type { FeedItem, FeedSource } from "../feeds/feed-source.ts";
import type { CustomHeaders } from "./custom-headers.ts";
import { postTo, RejectedMessage } from "./post.ts";
import { signWebhook } from "./signature.ts";
import type { Progress, StoredWebhook } from "./webhook.ts";

const INITIAL_BACKOFF_MS = 5_000;
const MAX_BACKOFF_MS = 6 * 3_600_000;

/** A webhook that keeps failing for this long is stopped until an operator resumes it. */
const GIVE_UP_MS = 5 * 86_400_000;

export interface DeliveryOptions {
  readonly webhook: StoredWebhook;
  readonly headers: CustomHeaders | undefined;
  readonly source: FeedSource;
  readonly stored: StoredValue<Progress>;
  readonly progress: Progress;
  /** Whether to send nothing, and leave the progress unchanged. */
  readonly isOffline: boolean;
  /** The clock, in milliseconds since the Unix epoch. */
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Delivers events to one receiver in order, and sends each event only after the previous one is acknowledged. Progress
 * is stored after each acknowledgment. If the service stops before the progress is stored, it sends the event again
 * with the same id.
 */
export class Delivery {
  /** The webhook. A rotation replaces it without interrupting the delivery. */
  webhook: StoredWebhook;
  readonly #options: DeliveryOptions;
  readonly #stopping = new AbortController();
  readonly #ended: Promise<void>;
  readonly #clock: SteadyClock;
  #progress: Progress;
  /** The retry schedule in monotonic time. The timestamps in `progress` are for display and for the next start. */
  #retry: { readonly at: number; readonly failingSince: number } | undefined;

  constructor(options: DeliveryOptions) {
    this.webhook = options.webhook;
    this.#options = options;
    this.#progress = options.progress;
    this.#clock = createSteadyClock(options.clock);
    const now = this.#clock.now();
    const { failingSince = now, nextAttemptAt } = options.progress;
    if (nextAttemptAt !== undefined) {
      // The wall clock may have been set back since the progress was stored.
      const at = Math.min(nextAttemptAt, now + MAX_BACKOFF_MS);
      this.#retry = { at, failingSince: Math.min(failingSince, now) };
    }
    this.#ended = options.isOffline ? Promise.resolve() : this.#run(this.#stopping.signal);
  }

  get progress(): Progress {
    return this.#progress;
  }

  /** Stops delivering. The next `Delivery` resumes from `progress`. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#ended;
  }

  async #run(signal: AbortSignal): Promise<void> {
    const { source } = this.#options;
    while (!signal.aborted && !this.#progress.isStopped) {
      const { cursor } = this.#progress;
      const waitMs = this.#retry === undefined ? 0 : this.#retry.at - this.#clock.now();
      if (waitMs > 0) {
        await pause(this.#clock, waitMs, signal);
        continue;
      }
      try {
        const [item] = await source.read(cursor, 1);
        if (item === undefined) await source.next(cursor, signal);
        else await this.#deliver(item, signal);
      } catch (error) {
        if (!signal.aborted) await this.#reportFailure(error);
      }
    }
  }

  async #deliver({ id, cursor, json }: FeedItem, signal: AbortSignal): Promise<void> {
    const now = this.#clock.timestamp();
    const overlapping = this.webhook.oldSecrets.filter(({ expiresAt }) => expiresAt > now);
    const secrets = [this.webhook, ...overlapping].map(({ secret }) => secret);
    const headers = signWebhook(secrets, id, Math.floor(now / 1000), json);
    await postTo(this.webhook, { ...headers }, json, signal, this.#options.headers);
    await this.#store({ ...startingAfter(cursor), deliveredAt: this.#clock.timestamp() });
    this.#retry = undefined;
  }

  async #reportFailure(error: unknown): Promise<void> {
    const { logger } = this.#options;
    const now = this.#clock.now();
    const timestamp = this.#clock.timestamp();
    const failures = this.#progress.failures + 1;
    const backoffMs = computeBackoff(failures, error);
    this.#retry = { at: now + backoffMs, failingSince: this.#retry?.failingSince ?? now };
    const isStopped = now - this.#retry.failingSince >= GIVE_UP_MS;
    const failingSince = this.#progress.failingSince ?? timestamp;
    const lastFailure = describe(error);
    const nextAttemptAt = timestamp + backoffMs;
    logger.warn(
      { webhook: this.webhook.id, failures, isStopped, reason: lastFailure },
      "webhook delivery failed",
    );
    const failed = { ...this.#progress, failures, failingSince, nextAttemptAt, lastFailure, isStopped };
    // Keep the failure state in memory even if it cannot be stored. This is safe because it affects only the retry
    // schedule.
    this.#progress = failed;
    await this.#store(failed).catch(() => {});
  }

  async #store(progress: Progress): Promise<void> {
    this.#progress = await this.#options.stored.update(() => progress);
  }
}

/** Returns the delay after a failure. The receiver can lengthen it up to the maximum, but cannot shorten it. */
function computeBackoff(failures: number, error: unknown): number {
  const requestedMs = error instanceof RejectedMessage ? Math.min(error.retryAfterMs, MAX_BACKOFF_MS) : 0;
  return Math.max(growingPause(failures, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS), requestedMs);
}

/** Returns the progress of a receiver that has acknowledged all events up to a cursor. */
export function startingAfter(cursor: string | undefined): Progress {
  const nothing = { deliveredAt: undefined, failingSince: undefined, nextAttemptAt: undefined };
  return { ...nothing, cursor, failures: 0, lastFailure: undefined, isStopped: false };
}

/**
 * Returns an error's message, or its code if the message is empty. If connections to several addresses of a host all
 * fail, the resulting error has only a code.
 */
function describe(error: unknown): string {
  if (!(error instanceof Error)) return "unknown";
  return error.message || ("code" in error ? String(error.code) : error.name);
}
