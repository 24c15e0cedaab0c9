import type { Collateral, DcapEvidence, EnclaveReportDataContents } from "@mobilecoin-ts/attestation";
import { growingPause, sleep, systemClock } from "@mobilecoin-ts/runtime";
import { trackExpiry } from "@mobilecoin-ts/service";
import { EnclaveError } from "../error.ts";
import { type CollateralExpiry, readCollateralExpiry } from "./collateral-expiry.ts";

/** The age at which evidence is renewed (05 section 2.15). */
const RENEW_AFTER_MS = 18 * 3_600_000;

/** Collateral that expires within the margin is requested again at the shorter interval, until a newer one arrives. */
const EXPIRY_MARGIN_MS = 24 * 3_600_000;

/** The backward clock step, in milliseconds, above which the evidence is renewed. */
const MAX_CLOCK_STEP_MS = 600_000;
const RENEW_EXPIRING_AFTER_MS = 10 * 60_000;

/** The interval between checks for whether the evidence is due for renewal. */
const CHECK_INTERVAL_MS = 1_000;

/** The initial retry delay. It doubles after each failure, up to the maximum below. */
const INITIAL_BACKOFF_MS = 1_000;
const MAX_BACKOFF_MS = 5 * 60_000;

/** The longest `Retry-After` delay that is honored. Evidence remains valid for days after it is due for renewal. */
const MAX_RETRY_AFTER_MS = 6 * 3_600_000;

/** Converts an enclave's report into a quote and the collateral needed to verify it. */
export interface QuotingProvider {
  /** Returns the quote and its collateral. An `EnclaveError` with `retryAfterMs` indicates that a retry may succeed. */
  quote(
    report: Uint8Array,
    signal?: AbortSignal,
  ): Promise<{ readonly quote: Uint8Array; readonly collateral: Collateral }>;
}

/** The calls through which an enclave obtains its evidence. */
interface ReportingEnclave {
  newReport(input: Readonly<Record<never, never>>): Promise<{
    readonly report: Uint8Array;
    readonly contents: EnclaveReportDataContents;
  }>;
  /** Verifies the evidence and starts using it. */
  cacheEvidence(evidence: DcapEvidence): Promise<unknown>;
}

export interface ReportCacheOptions {
  readonly enclave: ReportingEnclave;
  readonly provider: QuotingProvider;
  /** Returns the time in milliseconds, for intervals. Defaults to the monotonic clock. */
  readonly now?: () => number;
  readonly onEvidence?: () => void;
  /** Called after a failure that will be retried in `pauseMs` milliseconds. Any existing evidence remains in use. */
  readonly onFailure?: (error: unknown, pauseMs: number) => void;
  /** A signal that aborts the wait for the first evidence. */
  readonly signal?: AbortSignal;
}

/** Keeps an enclave's evidence up to date. This is the host's side of 05 section 2.15. */
export class ReportCache implements AsyncDisposable {
  readonly #options: ReportCacheOptions;
  readonly #timer: NodeJS.Timeout;
  readonly #closing = new AbortController();
  readonly #tracking = trackExpiry("attestation_collateral", () => this.#expiry);
  #expiry: CollateralExpiry;
  #renewedAt: number;
  /** The date of the last renewal, in milliseconds since the Unix epoch. */
  #renewedOn = Date.now();
  #failures = 0;
  /** The earliest time at which a failed renewal may be retried. */
  #retryAt = 0;
  #renewing: Promise<void> | undefined;

  private constructor(options: ReportCacheOptions, expiry: CollateralExpiry) {
    this.#expiry = expiry;
    this.#options = options;
    this.#renewedAt = this.#now;
    this.#timer = setInterval(() => this.check(), CHECK_INTERVAL_MS);
    this.#timer.unref();
  }

  /**
   * Obtains the first evidence, which the enclave needs before it can serve anyone, and returns the running cache.
   * Retries after transient failures, such as an unresponsive service.
   *
   * @throws EnclaveError `Evidence` after a permanent failure, or the signal's reason if the signal is aborted.
   */
  static async start(options: ReportCacheOptions): Promise<ReportCache> {
    const { signal, onFailure } = options;
    for (let failures = 1; ; failures++) {
      try {
        return new ReportCache(options, await renew(options, signal));
      } catch (cause) {
        signal?.throwIfAborted();
        if (!(cause instanceof EnclaveError) || cause.retryAfterMs === undefined) {
          const why = cause instanceof Error ? cause.message : "unknown";
          throw new EnclaveError("Evidence", `cannot obtain attestation evidence for the enclave: ${why}`, {
            cause,
          });
        }
        const pause = retryDelay(cause, failures);
        onFailure?.(cause, pause);
        await sleep(pause, signal);
      }
    }
  }

  get #now(): number {
    return (this.#options.now ?? systemClock.now)();
  }

  /** Renews the evidence if it is due. A timer calls this method every second. */
  check(): void {
    const now = this.#now;
    const isExpiring = Math.min(...Object.values(this.#expiry)) < Date.now() + EXPIRY_MARGIN_MS;
    const maxAgeMs = isExpiring ? RENEW_EXPIRING_AFTER_MS : RENEW_AFTER_MS;
    // Simulated evidence is dated by this clock, so it is not yet valid after a clock that was ahead is corrected.
    const isPostdated = this.#renewedOn > Date.now() + MAX_CLOCK_STEP_MS;
    const isDue = (isPostdated || now - this.#renewedAt > maxAgeMs) && now >= this.#retryAt;
    if (this.#renewing !== undefined || !isDue) return;
    this.#renewing = renew(this.#options, this.#closing.signal)
      .then(
        (expiry) => this.#recordRenewal(expiry),
        (error: unknown) => {
          if (this.#closing.signal.aborted) return;
          this.#failures += 1;
          const pause = retryDelay(error, this.#failures);
          this.#retryAt = this.#now + pause;
          this.#options.onFailure?.(error, pause);
        },
      )
      .finally(() => {
        this.#renewing = undefined;
      });
  }

  /**
   * Renews the evidence immediately. Call this after the attested data changes. If the renewal fails, the existing
   * evidence remains in use.
   *
   * @throws Any error from the enclave or the provider.
   */
  async renewNow(): Promise<void> {
    // A pending renewal may describe the previous state.
    while (this.#renewing !== undefined) await this.#renewing;
    const renewal = renew(this.#options, this.#closing.signal);
    this.#renewing = renewal
      .then(
        (expiry) => this.#recordRenewal(expiry),
        () => undefined,
      )
      .finally(() => {
        this.#renewing = undefined;
      });
    await renewal;
  }

  #recordRenewal(expiry: CollateralExpiry): void {
    this.#expiry = expiry;
    this.#failures = 0;
    this.#renewedAt = this.#now;
    this.#renewedOn = Date.now();
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#tracking[Symbol.dispose]();
    this.#closing.abort();
    await this.#renewing;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}

function retryDelay(error: unknown, failures: number): number {
  const pause = growingPause(failures, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS);
  const requestedDelay = error instanceof EnclaveError ? (error.retryAfterMs ?? 0) : 0;
  return Math.max(pause, Math.min(requestedDelay, MAX_RETRY_AFTER_MS));
}

async function renew(
  { enclave, provider, onEvidence }: ReportCacheOptions,
  signal: AbortSignal | undefined,
): Promise<CollateralExpiry> {
  const { report, contents } = await enclave.newReport({});
  const { quote, collateral } = await provider.quote(report, signal);
  await enclave.cacheEvidence({ quote, collateral, reportData: contents });
  onEvidence?.();
  return readCollateralExpiry(quote, collateral);
}
