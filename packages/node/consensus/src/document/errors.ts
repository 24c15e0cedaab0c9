import { DocumentError } from "@mobilecoin-ts/documents";
import { ConsensusError } from "../error.ts";

/** Runs a function that reads or writes a document, and converts any `DocumentError` to a `ConsensusError`. */
export function withConsensusErrors<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    throw new ConsensusError(error.code, error.message, error.cause);
  }
}

/**
 * Runs a function that validates a file's content. If `name` is defined, it is prepended to the message of any
 * `ConsensusError`.
 */
export function withFileName<T>(name: string | undefined, run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof ConsensusError) || name === undefined) throw error;
    throw new ConsensusError(error.code, `${name}: ${error.message}`, error.cause);
  }
}
