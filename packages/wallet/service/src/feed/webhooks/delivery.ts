import { type Clock, growingPause, pause } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import type { StoredValue } from "../../records/stored-value.ts";
import type { FeedItem, FeedSource } from "../feed-source.ts";
import { postTo } from "./post.ts";
import { signWebhook } from "./signature.ts";
import type { Progress, StoredWebhook } from "./webhook.ts";

const INITIAL_BACKOFF_MS = 5_000;
const MAX_BACKOFF_MS = 6 * 3_600_000;

/** A webhook that keeps failing for this long is stopped until an operator resumes it. */
const GIVE_UP_MS = 5 * 86_400_000;

export interface DeliveryOptions {
  readonly webhook: StoredWebhook;
  readonly source: FeedSource;
  readonly stored: StoredValue<Progress>;
  readonly progress: Progress;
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
  readonly webhook: StoredWebhook;
  readonly #options: DeliveryOptions;
  readonly #stopping = new AbortController();
  readonly #ended: Promise<void>;
  #progress: Progress;

  constructor(options: DeliveryOptions) {
    this.webhook = options.webhook;
    this.#options = options;
    this.#progress = options.progress;
    this.#ended = this.#run(this.#stopping.signal);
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
    const { source, clock } = this.#options;
    while (!signal.aborted && !this.#progress.isStopped) {
      const { cursor, nextAttemptAt } = this.#progress;
      if (nextAttemptAt !== undefined && nextAttemptAt > clock.now()) {
        await pause(clock, nextAttemptAt - clock.now(), signal);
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
    const { clock } = this.#options;
    const headers = signWebhook(this.webhook.secret, id, Math.floor(clock.now() / 1000), json);
    await postTo(this.webhook, { ...headers }, json, signal);
    await this.#store({ ...startingAfter(cursor), deliveredAt: clock.now() });
  }

  async #reportFailure(error: unknown): Promise<void> {
    const { clock, logger } = this.#options;
    const now = clock.now();
    const failures = this.#progress.failures + 1;
    const failingSince = this.#progress.failingSince ?? now;
    const isStopped = now - failingSince >= GIVE_UP_MS;
    const lastFailure = describe(error);
    const nextAttemptAt = now + growingPause(failures, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS);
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
