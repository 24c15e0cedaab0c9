import type { S3Client } from "@aws-sdk/client-s3";
import { type Clock, growingPause, reasonOf } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import { LedgerSyncError } from "../error.ts";
import { permanentFault, type S3Fault, s3FaultOf } from "./s3-fault.ts";
import { type S3Location, type S3StoreOptions, s3Client } from "./s3-store.ts";

export interface RetryingStoreOptions extends S3StoreOptions {
  /** How long to retry a failing request. By default, retries continue indefinitely once the store has responded. */
  readonly giveUpAfterMs?: number | undefined;
  readonly clock: Clock;
  readonly random: () => number;
  readonly log: Logger;
}

const FIRST_RETRY_DELAY_MS = 10;
const MAX_RETRY_DELAY_MS = 60_000;
/** How long to retry a store that has never responded, since its address may be wrong. */
const FIRST_CONTACT_MS = 30_000;

/** An S3 client wrapper that retries transient failures with exponential backoff. */
export class RetryingStore {
  readonly #location: S3Location;
  readonly #options: RetryingStoreOptions;
  #client: Promise<S3Client> | undefined;
  #hasResponded = false;

  constructor(location: S3Location, options: RetryingStoreOptions) {
    this.#location = location;
    this.#options = options;
  }

  /** Sends a request without retrying. Errors from the client propagate unchanged. */
  async once<T>(work: (client: S3Client) => Promise<T>): Promise<T> {
    this.#client ??= s3Client(this.#location, this.#options);
    return work(await this.#client);
  }

  /**
   * Retries a request until it succeeds or fails permanently.
   *
   * @param accept converts an error response into a result, or returns undefined to treat it as a failure.
   * @throws LedgerSyncError area `distribution`: `DestinationRefused`, `InvalidS3Region`, `MissingCredentials`, or
   * `DestinationWrite` once the retry period is over. Throws the signal's reason if aborted.
   */
  async request<T>(
    work: (client: S3Client) => Promise<T>,
    signal: AbortSignal | undefined,
    accept: (fault: S3Fault) => T | undefined = () => undefined,
  ): Promise<T> {
    const { clock, random, log, giveUpAfterMs } = this.#options;
    const startedAt = clock.now();
    for (let failures = 0; ; failures++) {
      try {
        const result = await this.once(work);
        this.#hasResponded = true;
        return result;
      } catch (cause) {
        signal?.throwIfAborted();
        const fault = s3FaultOf(cause);
        const accepted = accept(fault);
        if (accepted !== undefined) {
          this.#hasResponded = true;
          return accepted;
        }
        const permanent = permanentFault(fault, this.#location);
        if (permanent !== undefined) {
          // The client uses this message if the store returned only a code, so the cause adds nothing.
          const more = reasonOf(cause) === "UnknownError" ? {} : { cause };
          throw new LedgerSyncError("distribution", permanent.code, permanent.text, more);
        }
        // An error response still proves that the address is right.
        this.#hasResponded ||= fault.status !== undefined;
        const reason =
          fault.status === undefined ? reasonOf(cause) : `it returned ${fault.status}, ${fault.code}`;
        const growing = growingPause(failures + 1, FIRST_RETRY_DELAY_MS, MAX_RETRY_DELAY_MS);
        const waitMs = Math.max(growing * (0.5 + random() / 2), fault.retryAfterMs ?? 0);
        const retryLimitMs =
          giveUpAfterMs ?? (this.#hasResponded ? Number.POSITIVE_INFINITY : FIRST_CONTACT_MS);
        if (clock.now() + waitMs - startedAt > retryLimitMs) {
          const text = `the S3 store for bucket ${this.#location.bucket} is unavailable: ${reason}; check its address, or retry later`;
          throw new LedgerSyncError("distribution", "DestinationWrite", text, { cause });
        }
        log.warn({ bucket: this.#location.bucket, failures, reason }, "retrying the S3 request");
        await clock.sleep(waitMs, signal);
      }
    }
  }
}
