/**
 * A procedure stores no progress. It derives its next step from the recovery database and from the keys that the
 * servers hold, so it can be killed at any instant and repeated.
 */
import { type RecoveryDatabase, RecoveryError } from "@mobilecoin-ts/recovery";
import { sleep } from "@mobilecoin-ts/service";

const POLL_INTERVAL_MS = 250;

export interface Procedure {
  readonly database: RecoveryDatabase;
  /** The token of the ingest servers. */
  readonly adminToken?: string | undefined;
  /** Receives one line for each step. A line about `servers` concerns only an operator who has started them separately. */
  readonly print: (line: string, subject?: "servers") => void;
  /** How long a server may make no progress before the procedure fails, in milliseconds. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/** Calls `isDone` until it returns true, and continues through a database outage. @throws the signal's reason */
export async function pollUntil({ print, signal }: Procedure, isDone: () => Promise<boolean>): Promise<void> {
  for (let isDown = false; ; await sleep(POLL_INTERVAL_MS, signal)) {
    signal.throwIfAborted();
    try {
      if (await isDone()) return;
      isDown = false;
    } catch (error) {
      if (!(error instanceof RecoveryError && error.retryable)) throw error;
      if (!isDown) print(`Waiting for the recovery database: ${error.message}`);
      isDown = true;
    }
  }
}
