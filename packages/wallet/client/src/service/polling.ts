import { growingPause, pause, systemClock } from "@mobilecoin-ts/runtime";
import type { Fields } from "./check-fields.ts";
import { ServiceClientError } from "./error.ts";
import { REQUEST_OPTIONS, type RequestOptions } from "./transport.ts";

export interface PollOptions extends RequestOptions {
  /** The time between requests, in milliseconds. By default, it starts at 1 second and doubles up to 30. */
  readonly pollInterval?: number | undefined;
  /** Receives each error after which the call keeps waiting, such as `Unreachable` or `ApprovalNeeded`. */
  readonly onRetry?: ((error: ServiceClientError) => void) | undefined;
}

export const POLL_OPTIONS = {
  ...REQUEST_OPTIONS,
  pollInterval: "number",
  onRetry: "function",
} satisfies Record<keyof PollOptions, Fields[string]>;

/** The errors that pass with time, but are not `retryable`, because a request without an idempotency key could pay twice. */
const TRANSIENT = [
  "Closed",
  "DeadlineExceeded",
  "LeaseLost",
  "NodeUnavailable",
  "OutcomeUnknown",
  "Resyncing",
];

/** Returns whether a request that is safe to repeat may succeed later. */
export function isTransient(error: unknown): error is ServiceClientError {
  return error instanceof ServiceClientError && (error.retryable || TRANSIENT.includes(error.code));
}

/** Reports the error of a round, if it had one, and waits for the next. @throws The signal's reason. */
export async function waitToPoll(
  round: number,
  { pollInterval = growingPause(round, 1000, 30_000), onRetry, signal }: PollOptions,
  error?: ServiceClientError,
): Promise<void> {
  if (error !== undefined) onRetry?.(error);
  const requestedMs = 1000 * Number(error?.data.retry_after_seconds ?? 0);
  await pause(systemClock, Math.max(pollInterval, requestedMs), signal);
  signal?.throwIfAborted();
}
