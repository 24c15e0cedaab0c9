import { TransactionError } from "../../error.ts";

/**
 * Returns `area: code` for the error that `call` throws and for each of its causes, or an empty list if it succeeds.
 * For use in tests.
 */
export function rejectionsOf(call: () => unknown): string[] {
  try {
    call();
    return [];
  } catch (error) {
    if (!(error instanceof TransactionError)) throw error;
    return chainOf(error);
  }
}

/** Returns `area: code` for an error and for each of its causes. For use in tests. */
export function chainOf(error: unknown): string[] {
  return error instanceof TransactionError ? [`${error.area}: ${error.code}`, ...chainOf(error.cause)] : [];
}
