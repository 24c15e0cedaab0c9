import { abortable, pause, systemClock } from "@mobilecoin-ts/runtime";
import { PostgresError } from "@mobilecoin-ts/service/postgres";
import { WalletServiceError } from "../engine/error.ts";
import { type Lease, LeaseClaim } from "./lease.ts";
import type { WalletDatabase } from "./wallet-database.ts";

const POLL_INTERVAL_MS = 500;

export interface AcquireOptions {
  readonly durationMs?: number | undefined;
  /** Whether to keep waiting while another service is running or the database is unreachable. */
  readonly isStandby?: boolean;
  readonly signal?: AbortSignal | undefined;
  /** Runs before each attempt, once the tables exist. It can throw to stop waiting. */
  readonly check?: () => Promise<void>;
  /** Called after each attempt that finds the lease held. */
  readonly onHeld?: () => void;
}

/**
 * Creates the tables if necessary, and takes the lease. If the last holder crashed, this waits for its lease to expire.
 *
 * @throws WalletServiceError `InUse`, `StoreTooNew`; PostgresError; the abort reason if the signal aborts
 */
export async function acquireLease(database: WalletDatabase, options: AcquireOptions = {}): Promise<Lease> {
  const { isStandby = false, signal } = options;
  const claim = new LeaseClaim(database, options.durationMs);
  let hasConnected = false;
  for (;;) {
    try {
      await abortable(database.prepare(), signal);
      hasConnected = true;
      await options.check?.();
      const lease = await claim.attempt();
      if (lease !== undefined) return lease;
      if (!isStandby && claim.hasSeenRenewal) {
        throw new WalletServiceError(
          "InUse",
          `another wallet service is using ${database.description}: stop it, or choose another database`,
        );
      }
      options.onHeld?.();
    } catch (error) {
      // A rejected login at startup is a configuration error. Later it may be temporary, so a standby keeps waiting.
      if (!(isStandby && error instanceof PostgresError && (error.retryable || hasConnected))) throw error;
    }
    await pause(systemClock, POLL_INTERVAL_MS, signal);
    signal?.throwIfAborted();
  }
}
