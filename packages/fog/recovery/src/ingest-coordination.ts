import { sleep } from "@mobilecoin-ts/runtime";
import { type ChainMark, type ChainRecord, readChain, writeChainMark } from "./chain-marks.ts";
import { ensureIngestTables } from "./ingest-tables.ts";
import { changeKey, changeKeys, type KeyChange, loseIngressKey, readActivity } from "./key-changes.ts";
import {
  isSameActivity,
  isSameLease,
  type KeyActivity,
  type KeyClaim,
  type KeyRequest,
  needsObservation,
} from "./key-rules.ts";
import {
  confirmLease,
  type Lease,
  type LeaseRecord,
  readLease,
  recordUnleasedHeartbeat,
  releaseLease,
  requireLeaseTables,
} from "./leases.ts";
import { requireSequenceAccess } from "./next-id.ts";
import type { Sql } from "./sql.ts";

/** The time for which a key's activity is watched. It spans three heartbeats. */
const OBSERVATION_MS = 3_000;
const OBSERVATION_STEP_MS = 250;

/** The operations with which ingest servers agree on who scans, and on which chain. Each can throw RecoveryError. */
export class IngestCoordination {
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  /** Applies all requests or none. @throws KeyChangeError */
  changeKeys(requests: readonly KeyRequest[]): Promise<KeyChange[]> {
    return changeKeys(this.#sql, requests);
  }

  /** @throws KeyChangeError, and the errors of `RecoveryDatabase.reportLostIngressKey` */
  loseKey(request: KeyRequest<"lose">): Promise<void> {
    return loseIngressKey(this.#sql, request);
  }

  /**
   * Makes a server the one that scans with a key, and returns its lease if it uses one. A server without a lease ends
   * any lease, and prevents takeovers.
   *
   * @throws KeyChangeError
   * @throws RecoveryError `Schema` if the role lacks a privilege that scanning needs.
   */
  async claimKey(claim: KeyClaim): Promise<Lease | undefined> {
    let lease: Lease | undefined;
    await this.#sql.transaction(async (queries) => {
      await requireSequenceAccess(queries);
      if (claim.usesLease) await requireLeaseTables(queries);
      // An earlier attempt may have committed before the connection was lost.
      const stored = lease && (await readLease(queries, claim.ingressPublicKey));
      if (stored?.holder === claim.holder && stored.epoch === lease?.epoch) return;
      lease = (await changeKey(queries, { ...claim, kind: "claim" })).lease;
    });
    return claim.usesLease ? lease : undefined;
  }

  /** @throws RecoveryError `LeaseLost` */
  renewLease(lease: Lease): Promise<void> {
    return this.#sql.transaction((queries) => confirmLease(queries, lease));
  }

  releaseLease(lease: Lease): Promise<void> {
    return releaseLease(this.#sql, lease);
  }

  /**
   * Returns a key's lease to a backup. The transaction also writes, so that it succeeds only while the database would
   * accept the holder's heartbeat too.
   */
  watchLease(key: Uint8Array, server: string): Promise<LeaseRecord | undefined> {
    return this.#sql.transaction(async (queries) => {
      await requireLeaseTables(queries);
      await queries.query(
        `INSERT INTO ingest_standbys (server, ingress_public_key, checked_at) VALUES ($1, $2, now())
         ON CONFLICT (server) DO UPDATE SET ingress_public_key = $2, checked_at = now()`,
        server,
        key,
      );
      return readLease(queries, key);
    });
  }

  /** Records that a server is still scanning without a lease. */
  continueUnleased(key: Uint8Array, server: string): Promise<void> {
    return this.#sql.transaction(async (queries) => {
      if (await ensureIngestTables(queries)) await recordUnleasedHeartbeat(queries, key, server);
    });
  }

  readActivity(key: Uint8Array): Promise<KeyActivity> {
    return this.#sql.transaction((queries) => readActivity(queries, key));
  }

  /** Returns a key's activity once any server that uses the key has had the time to change it. */
  observeKey(key: Uint8Array, signal?: AbortSignal): Promise<KeyActivity> {
    return this.#observe(key, isSameActivity, signal);
  }

  /** Returns a key's lease for an operator's claim, once a healthy holder has had the time to renew it. */
  async observeLease(key: Uint8Array, usesLease: boolean): Promise<LeaseRecord | undefined> {
    const isUndecided = (first: KeyActivity, { lease }: KeyActivity) =>
      needsObservation(lease, usesLease) && isSameLease(first.lease, lease);
    return (await this.#observe(key, isUndecided)).lease;
  }

  async #observe(
    key: Uint8Array,
    isUndecided: (first: KeyActivity, latest: KeyActivity) => boolean,
    signal?: AbortSignal,
  ): Promise<KeyActivity> {
    const first = await this.readActivity(key);
    let latest = first;
    for (
      let waited = 0;
      waited < OBSERVATION_MS && isUndecided(first, latest);
      waited += OBSERVATION_STEP_MS
    ) {
      await sleep(OBSERVATION_STEP_MS, signal);
      latest = await this.readActivity(key);
    }
    return first;
  }

  async hasReport(fogReportId: string): Promise<boolean> {
    return (await this.#sql.query("SELECT 1 FROM reports WHERE fog_report_id = $1", fogReportId)).length > 0;
  }

  readChain(blockCount: bigint): Promise<ChainRecord> {
    return this.#sql.transaction((queries) => readChain(queries, blockCount));
  }

  markChain(key: Uint8Array, mark: ChainMark): Promise<void> {
    return this.#sql.transaction((queries) => writeChainMark(queries, key, mark));
  }
}
