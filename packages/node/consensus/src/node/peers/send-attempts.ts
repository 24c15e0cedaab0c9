import { type Clock, PEER_RETRY_POLICY, retry } from "@mobilecoin-ts/runtime";

export interface SendAttemptsOptions {
  readonly clock: Clock;
  /** Returns a uniform random number in [0, 1). */
  readonly jitter: () => number;
  readonly signal: AbortSignal;
  /** The time at which the item was queued, in milliseconds. */
  readonly queuedAt: number;
  /** Returns whether an error is permanent. By default, all errors are retried. */
  readonly isFinal?: (error: unknown) => boolean;
}

/**
 * Makes up to three attempts to send something to a peer, and gives up once the item has expired (04 section 2.8).
 *
 * @returns The last error, or undefined if the item was sent, expired or was canceled.
 */
export async function attemptToSend(
  { clock, jitter, signal, queuedAt, isFinal }: SendAttemptsOptions,
  attempt: () => Promise<void>,
): Promise<{ readonly error: unknown } | undefined> {
  try {
    await retry(attempt, PEER_RETRY_POLICY, {
      signal,
      since: queuedAt,
      now: () => clock.now(),
      random: jitter,
      sleep: (delayMs, ending) => clock.sleep(delayMs, ending),
      isRetryable: (error) => isFinal?.(error) !== true,
    });
    return undefined;
  } catch (error) {
    const isOld = clock.now() - queuedAt > (PEER_RETRY_POLICY.maxAgeMs ?? Number.POSITIVE_INFINITY);
    return signal.aborted || isOld ? undefined : { error };
  }
}
