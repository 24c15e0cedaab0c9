import { TransactionError } from "../error.ts";

/**
 * Returns `area: code` if `call` throws a TransactionError, or else the value that it threw or returned. For use in
 * tests.
 */
export function rejection(call: () => unknown): unknown {
  try {
    return call();
  } catch (error) {
    return error instanceof TransactionError ? `${error.area}: ${error.code}` : error;
  }
}
