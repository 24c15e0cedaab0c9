import * as runtime from "@mobilecoin-ts/runtime";
import { ServiceError } from "../error.ts";

/**
 * Retries `work` until it succeeds, fails permanently, or exhausts the policy. The last error is rethrown unchanged.
 *
 * @throws ServiceError `RetriesExhausted` if `policy.maxAgeMs` has elapsed before the first attempt, or the abort
 * reason if the signal aborts.
 */
export function retry<T>(
  work: (attempt: number) => Promise<T>,
  policy: runtime.RetryPolicy,
  options?: runtime.RetryOptions,
): Promise<T> {
  return runtime.retry(work, policy, {
    ...options,
    tooOld: (message) => new ServiceError("RetriesExhausted", message),
  });
}
