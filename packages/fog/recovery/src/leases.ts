/**
 * Each ingress key has one lease, and a server that uses leases stores a block or a report only in a transaction that
 * confirms its epoch. Safety therefore depends on no clock: a lease never expires, it is only replaced. Backups decide
 * when to replace it by watching its heartbeat.
 */
import { sleep } from "@mobilecoin-ts/runtime";
import { RecoveryError } from "./error.ts";
import { ensureIngestTables } from "./ingest-tables.ts";
import { selectLastBlock } from "./last-block.ts";
import { boolOf, type Queries, type Sql, textOf, toBigint, u64Of } from "./sql.ts";

/** One server's right to scan with an ingress key. */
export interface Lease {
  readonly ingressPublicKey: Uint8Array;
  /** The server's responder id. */
  readonly holder: string;
  /** A number that grows with each acquisition, even across a restore. */
  readonly epoch: bigint;
}

/** The state `unleased` means that the latest active server uses no lease, so a backup must not replace it. */
const STATES = ["held", "released", "unleased"] as const;
type LeaseState = (typeof STATES)[number];

export interface LeaseRecord extends Omit<Lease, "ingressPublicKey"> {
  readonly state: LeaseState;
  /** A counter that the active server increments. */
  readonly heartbeat: bigint;
  /** The first block that has not been stored with the key. */
  readonly nextBlock: bigint;
  /** The number of takeovers from a failed holder in the last 24 hours. */
  readonly recentTakeovers: number;
}

interface NewLease extends Omit<Lease, "epoch"> {
  readonly usesLease: boolean;
  /** Whether the acquisition counts toward `recentTakeovers`. */
  readonly isFailover: boolean;
}

const NEXT_BLOCK = `coalesce(${selectLastBlock("ingress_public_key", "$1")} + 1,
  (SELECT start_block FROM ingress_keys WHERE ingress_public_key = $1), 0)`;
const RECENT_TAKEOVERS =
  "ARRAY(SELECT at FROM unnest(stored.takeovers) AS at WHERE at > now() - interval '24 hours')";
const LOCK_TIMEOUT_MS = 2_000;
const LOCK_RETRY_MS = 100;
const NOW_MS = "(extract(epoch FROM clock_timestamp()) * 1000)::bigint";

/** @throws RecoveryError `Schema` */
export async function requireLeaseTables(queries: Queries): Promise<void> {
  if (await ensureIngestTables(queries)) return;
  throw new RecoveryError(
    "Schema",
    "automatic failover needs the tables ingest_leases, ingest_standbys and ingest_chain_marks; run fog-sql-recovery-db-migrations, and grant this role SELECT, INSERT and UPDATE on them",
  );
}

/** Returns a key's lease, or undefined if it has none. The tables must exist. */
export async function readLease(queries: Queries, key: Uint8Array): Promise<LeaseRecord | undefined> {
  const [row] = await queries.query(
    `SELECT epoch::text, holder, state, heartbeat::text, actual::text, actual > next_block AS is_bypassed,
       cardinality(${RECENT_TAKEOVERS})::text AS takeovers
     FROM ingest_leases AS stored, (SELECT ${NEXT_BLOCK} AS actual) AS blocks WHERE ingress_public_key = $1`,
    key,
  );
  if (row === undefined) return undefined;
  const state = STATES.find((name) => name === textOf(row, "state"));
  return {
    epoch: u64Of(row, "epoch"),
    holder: textOf(row, "holder"),
    // The reference's servers know nothing of leases, but the blocks that they store reveal them.
    state: state === undefined || boolOf(row, "is_bypassed") ? "unleased" : state,
    heartbeat: u64Of(row, "heartbeat"),
    nextBlock: u64Of(row, "actual"),
    recentTakeovers: Number(u64Of(row, "takeovers")),
  };
}

/** Locks a key's lease, if it has one. A holder that froze in the middle of a statement never unlocks it, so end its session. */
export async function lockLease(queries: Queries, key: Uint8Array): Promise<void> {
  const lease = "FROM ingest_leases WHERE ingress_public_key = $1";
  for (let waited = 0; waited < LOCK_TIMEOUT_MS; waited += LOCK_RETRY_MS) {
    const isFree = `SELECT 1 WHERE EXISTS (SELECT ${lease} FOR UPDATE SKIP LOCKED) OR NOT EXISTS (SELECT ${lease})`;
    if ((await queries.query(isFree, key)).length > 0) return;
    await sleep(LOCK_RETRY_MS);
  }
  await queries.query(
    `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
     WHERE usename = current_user AND backend_xid = (SELECT xmax ${lease})`,
    key,
  );
  await queries.query(`SELECT 1 ${lease} FOR UPDATE`, key);
}

/** Replaces a key's locked lease, after which the previous holder can store nothing. */
export async function replaceLease(queries: Queries, lease: NewLease): Promise<Lease> {
  const { ingressPublicKey, holder, usesLease, isFailover } = lease;
  const [row = {}] = await queries.query(
    `INSERT INTO ingest_leases AS stored (ingress_public_key, epoch, holder, state, next_block)
     VALUES ($1, ${NOW_MS}, $2, $3, ${NEXT_BLOCK})
     ON CONFLICT (ingress_public_key) DO UPDATE SET epoch = greatest(stored.epoch + 1, excluded.epoch), holder = $2,
       state = $3, next_block = excluded.next_block,
       takeovers = CASE WHEN $4 THEN ${RECENT_TAKEOVERS} || now() ELSE stored.takeovers END
     RETURNING epoch::text`,
    ingressPublicKey,
    holder,
    usesLease ? "held" : "unleased",
    isFailover,
  );
  return { ingressPublicKey, holder, epoch: u64Of(row, "epoch") };
}

/**
 * Renews a lease, and keeps it from being replaced until the transaction ends. Writes the lease back if a restore or a
 * failover of the database has lost it.
 *
 * @param nextBlock The end of the blocks that the transaction stores, if any.
 * @throws RecoveryError `LeaseLost`, `Schema`
 */
export async function confirmLease(queries: Queries, lease: Lease, nextBlock = 0n): Promise<void> {
  await requireLeaseTables(queries);
  const confirmed = await queries.query(
    `INSERT INTO ingest_leases AS stored (ingress_public_key, epoch, holder, state, next_block)
     VALUES ($1, $2, $3, 'held', greatest($4::bigint, ${NEXT_BLOCK}))
     ON CONFLICT (ingress_public_key) DO UPDATE SET epoch = $2, holder = $3, state = 'held',
       heartbeat = stored.heartbeat + 1,
       next_block = CASE WHEN stored.epoch = $2 THEN greatest(stored.next_block, $4::bigint) ELSE excluded.next_block END
     WHERE stored.epoch < $2 OR (stored.epoch = $2 AND stored.state = 'held')
     RETURNING 1`,
    lease.ingressPublicKey,
    toBigint(lease.epoch),
    lease.holder,
    toBigint(nextBlock),
  );
  if (confirmed.length === 0)
    throw new RecoveryError("LeaseLost", "another server has taken over the ingress key");
}

/** Releases a lease, unless another has replaced it. */
export function releaseLease(sql: Sql, { ingressPublicKey, epoch }: Lease): Promise<void> {
  return sql.transaction(async (queries) => {
    await requireLeaseTables(queries);
    await queries.query(
      "UPDATE ingest_leases SET state = 'released' WHERE ingress_public_key = $1 AND epoch = $2",
      ingressPublicKey,
      toBigint(epoch),
    );
  });
}

/** Increments the heartbeat for a server that scans without a lease, unless a server with a lease has replaced it. */
export async function recordUnleasedHeartbeat(
  queries: Queries,
  key: Uint8Array,
  server: string,
): Promise<void> {
  await queries.query(
    `INSERT INTO ingest_leases AS stored (ingress_public_key, epoch, holder, state, next_block)
     VALUES ($1, 0, $2, 'unleased', 0)
     ON CONFLICT (ingress_public_key) DO UPDATE SET heartbeat = stored.heartbeat + 1 WHERE stored.state = 'unleased'`,
    key,
    server,
  );
}
