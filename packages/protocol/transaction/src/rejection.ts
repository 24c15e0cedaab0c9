import { TransactionError, type TransactionErrorArea, type TransactionErrorCodes } from "./error.ts";

/**
 * Returns the result of `attempt`. If it throws a TransactionError, throws a new one with `area` and `code` that has
 * the original as its cause.
 */
export function rejectedAs<Area extends TransactionErrorArea, T>(
  area: Area,
  code: TransactionErrorCodes[Area],
  attempt: () => T,
): T {
  try {
    return attempt();
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new TransactionError(area, code, `${code}: ${cause.message}`, { cause });
  }
}

/**
 * Runs `attempt` and returns the TransactionError that it throws, or undefined if it succeeds. Other errors propagate.
 */
export function rejectionOf(attempt: () => void): TransactionError | undefined {
  try {
    attempt();
    return undefined;
  } catch (error) {
    if (error instanceof TransactionError) return error;
    throw error;
  }
}
