import { sleep } from "@mobilecoin-ts/runtime";
import {
  type ChainMark,
  type ChainRecord,
  isMarkRestored,
  readChain,
  writeChainMark,
} from "./chain-marks.ts";
import { ensureIngestTables } from "./ingest-tables.ts";
import { lastScannedBlock } from "./ingress-keys.ts";
import {
  confirmLease,
  type Lease,
  type LeaseRecord,
  type LeaseRequest,
  readLease,
  recordUnleasedHeartbeat,
  releaseLease,
  replaceLease,
  requireLeaseTables,
} from "./leases.ts";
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

  /** Acquires a key's lease. Returns undefined if the request's `mayReplace` declines. */
  acquireLease(request: LeaseRequest): Promise<Lease | undefined> {
    return this.#sql.transaction(async (queries, attempt) => {
      await requireLeaseTables(queries);
      const { ingressPublicKey, holder, mayReplace } = request;
      const record = attempt > 1 ? await readLease(queries, ingressPublicKey) : undefined;
      // The first attempt committed before the connection was lost.
      if (record?.holder === holder && record.state === "held" && mayReplace?.(record) === false) {
        return { ingressPublicKey, holder, epoch: record.epoch };
      }
      return replaceLease(queries, request, "held");
    });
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

  /** Records that a server starts to scan without a lease, which ends any lease and prevents takeovers. */
  startUnleased(ingressPublicKey: Uint8Array, holder: string): Promise<void> {
    return this.#sql.transaction(async (queries) => {
      if (await ensureIngestTables(queries))
        await replaceLease(queries, { ingressPublicKey, holder }, "unleased");
    });
  }

  /** Records that a server is still scanning without a lease. */
  continueUnleased(key: Uint8Array, server: string): Promise<void> {
    return this.#sql.transaction(async (queries) => {
      if (await ensureIngestTables(queries)) await recordUnleasedHeartbeat(queries, key, server);
    });
  }

  /** Watches a key for three seconds, and returns whether a server is scanning with it or waiting to take it over. */
  async isInUse(key: Uint8Array, signal?: AbortSignal): Promise<boolean> {
    const readActivity = () =>
      this.#sql.transaction(async (queries) => {
        const scanned = await lastScannedBlock(queries, key);
        if (!(await ensureIngestTables(queries))) return `${scanned}`;
        const lease = await readLease(queries, key);
        const [standby] = await queries.query(
          "SELECT max(checked_at)::text AS at FROM ingest_standbys WHERE ingress_public_key = $1",
          key,
        );
        return `${scanned} ${lease?.epoch} ${lease?.heartbeat} ${standby?.at}`;
      });
    const first = await readActivity();
    for (let waited = 0; waited < OBSERVATION_MS; waited += OBSERVATION_STEP_MS) {
      await sleep(OBSERVATION_STEP_MS, signal);
      if ((await readActivity()) !== first) return true;
    }
    return false;
  }

  /** Returns whether a key's record comes from a restored dump, so that the key may have been used for longer. */
  isRestored(key: Uint8Array): Promise<boolean> {
    return this.#sql.transaction((queries) => isMarkRestored(queries, key));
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
