import { type BlockRange, subtractRanges } from "./block-ranges.ts";
import { RecoveryError } from "./error.ts";
import { boolOf, bytesOf, isNull, type Queries, type Row, type Sql, toBigint, u64Of } from "./sql.ts";
import { addEvent } from "./user-events.ts";

/** The lifecycle state of an ingress key (06 section 2.8.1). */
export interface IngressKeyStatus {
  /** The index of the first block scanned with the key. */
  readonly startBlock: bigint;
  /**
   * The highest expiry ever published, or 0 if none was published. The expiry is the first block in which senders may
   * no longer use the key.
   */
  readonly publicKeyExpiry: bigint;
  readonly retired: boolean;
  readonly lost: boolean;
}

/** An ingress key and its status at some point in time. */
export interface SavedIngressKey extends IngressKeyStatus {
  /** The 32-byte ingress public key. */
  readonly ingressPublicKey: Uint8Array;
}

export interface IngressKeyRecord extends SavedIngressKey {
  /** The index of the last block scanned with the key, or undefined if there is none. */
  readonly lastScannedBlock: bigint | undefined;
}

export interface IngressKeyFilter {
  readonly startBlockAtLeast?: bigint;
  readonly includeLost?: boolean;
  readonly includeRetired?: boolean;
  /** Whether to return only keys that have been used to scan at least one block but have not reached their expiry. */
  readonly onlyUnexpired?: boolean;
}

const STATUS = "start_block::text, pubkey_expiry::text, retired, lost";

function statusOf(row: Row): IngressKeyStatus {
  return {
    startBlock: u64Of(row, "start_block"),
    publicKeyExpiry: u64Of(row, "pubkey_expiry"),
    retired: boolOf(row, "retired"),
    lost: boolOf(row, "lost"),
  };
}

export function newIngressKey(sql: Sql, key: Uint8Array, startBlock: bigint): Promise<bigint> {
  return sql.transaction(async (queries, attempt) => {
    const [highest] = await queries.query("SELECT max(block_number)::text AS block FROM ingested_blocks");
    const next = highest === undefined || isNull(highest, "block") ? 0n : u64Of(highest, "block") + 1n;
    const accepted = next > startBlock ? next : startBlock;
    const inserted = await queries.query(
      `INSERT INTO ingress_keys (ingress_public_key, start_block) VALUES ($1, $2)
       ON CONFLICT (ingress_public_key) DO NOTHING RETURNING start_block`,
      key,
      toBigint(accepted),
    );
    if (inserted.length > 0) return accepted;
    const known = await ingressKeyStatus(queries, key);
    // The first attempt committed before the connection was lost.
    if (attempt > 1 && known !== undefined) return known.startBlock;
    throw new RecoveryError(
      "IngressKeyUnsuccessfulInsert",
      "the ingress key already exists in the recovery database",
    );
  });
}

export async function retireIngressKey(sql: Sql, key: Uint8Array, retired: boolean): Promise<void> {
  await sql.query("UPDATE ingress_keys SET retired = $2 WHERE ingress_public_key = $1", key, retired);
}

export async function ingressKeyStatus(
  queries: Queries,
  key: Uint8Array,
): Promise<IngressKeyStatus | undefined> {
  const [row] = await queries.query(`SELECT ${STATUS} FROM ingress_keys WHERE ingress_public_key = $1`, key);
  return row === undefined ? undefined : statusOf(row);
}

export async function lastScannedBlock(queries: Queries, key: Uint8Array): Promise<bigint | undefined> {
  const [row] = await queries.query(
    "SELECT max(block_number)::text AS block FROM ingested_blocks WHERE ingress_public_key = $1",
    key,
  );
  return row === undefined || isNull(row, "block") ? undefined : u64Of(row, "block");
}

export async function ingressKeyRecords(
  sql: Queries,
  filter: IngressKeyFilter,
): Promise<readonly IngressKeyRecord[]> {
  const {
    startBlockAtLeast = 0n,
    includeLost = false,
    includeRetired = false,
    onlyUnexpired = false,
  } = filter;
  const rows = await sql.query(
    `SELECT ingress_public_key, ${STATUS},
       (SELECT max(block_number) FROM ingested_blocks
        WHERE ingested_blocks.ingress_public_key = ingress_keys.ingress_public_key)::text AS last_scanned_block
     FROM ingress_keys WHERE start_block >= $1 AND ($2 OR NOT lost) AND ($3 OR NOT retired)
     ORDER BY ingress_keys.start_block, ingress_public_key`,
    toBigint(startBlockAtLeast),
    includeLost,
    includeRetired,
  );
  return rows
    .map(
      (row): IngressKeyRecord => ({
        ingressPublicKey: bytesOf(row, "ingress_public_key"),
        ...statusOf(row),
        lastScannedBlock: isNull(row, "last_scanned_block") ? undefined : u64Of(row, "last_scanned_block"),
      }),
    )
    .filter(
      ({ lastScannedBlock: last, publicKeyExpiry }) =>
        !onlyUnexpired || (last !== undefined && last < publicKeyExpiry),
    );
}

export function reportLostIngressKey(sql: Sql, key: Uint8Array): Promise<void> {
  return sql.transaction(async (queries, attempt) => {
    const [row] = await queries.query(
      `UPDATE ingress_keys AS new SET lost = true FROM ingress_keys AS old
       WHERE new.ingress_public_key = $1 AND old.ingress_public_key = $1
       RETURNING new.start_block::text, new.pubkey_expiry::text, new.retired, old.lost`,
      key,
    );
    if (row === undefined) {
      throw new RecoveryError("MissingIngressKey", "ingress key not found in the recovery database");
    }
    await withdrawReports(queries, key);
    const status = statusOf(row);
    const outcome = await reportMissedBlocks(queries, key, status);
    // On a later attempt, the first one may have committed before the connection was lost.
    if (outcome === "alreadyReported" && status.lost && attempt === 1) {
      throw new RecoveryError(
        "UserEventSchemaViolation",
        "this key was already reported lost; nothing was changed",
      );
    }
  });
}

/**
 * Notifies wallets of the blocks in which senders may have used a lost key but that have not been scanned. Blocks that
 * are already in a missed range are omitted, because the iOS SDK counts a payment once for each range that contains it.
 */
export async function reportMissedBlocks(
  queries: Queries,
  key: Uint8Array,
  { startBlock: first, publicKeyExpiry: endBlock }: IngressKeyStatus,
): Promise<"reported" | "alreadyReported" | "noneMissed"> {
  const last = await lastScannedBlock(queries, key);
  const startBlock = last === undefined || last + 1n < first ? first : last + 1n;
  if (startBlock >= endBlock) return "noneMissed";
  // Take the lock of `nextId` before reading, so that a concurrent transaction cannot add an overlapping range.
  await queries.query("SELECT pg_advisory_xact_lock(hashtext('user_events'))");
  const ranges = subtractRanges({ startBlock, endBlock }, await missedBlockRanges(queries));
  if (ranges.length === 0) return "alreadyReported";
  for (const range of ranges) await addEvent(queries, { kind: "missingBlocks", ...range });
  return "reported";
}

/** Stops giving a lost key to senders. An active server with another key then publishes that one. */
async function withdrawReports(queries: Queries, key: Uint8Array): Promise<void> {
  await queries.query("DELETE FROM reports WHERE ingress_public_key = $1", key);
}

export function restoreIngressKey(sql: Sql, key: SavedIngressKey): Promise<boolean> {
  const { ingressPublicKey, startBlock, publicKeyExpiry, retired, lost } = key;
  return sql.transaction(async (queries) => {
    const [row] = await queries.query(
      `INSERT INTO ingress_keys AS stored (ingress_public_key, start_block, pubkey_expiry, retired, lost)
       VALUES ($1, $2, $3, $4, $5)
       ON CONFLICT (ingress_public_key) DO UPDATE SET pubkey_expiry = greatest(stored.pubkey_expiry, $3),
         retired = CASE WHEN (stored.pubkey_expiry, stored.retired) < ($3, $4) THEN $4 ELSE stored.retired END,
         lost = stored.lost OR $5
       WHERE (stored.pubkey_expiry, stored.retired) < ($3, $4) OR ($5 AND NOT stored.lost)
       RETURNING ${STATUS}`,
      ingressPublicKey,
      toBigint(startBlock),
      toBigint(publicKeyExpiry),
      retired,
      lost,
    );
    if (row === undefined) return false;
    const status = statusOf(row);
    if (status.lost) await withdrawReports(queries, ingressPublicKey);
    if (status.lost) await reportMissedBlocks(queries, ingressPublicKey, status);
    return true;
  });
}

export async function missedBlockRanges(queries: Queries): Promise<readonly BlockRange[]> {
  const rows = await queries.query(
    `SELECT missing_blocks_start::text, missing_blocks_end::text FROM user_events
     WHERE event_type = 'missing_blocks' ORDER BY id`,
  );
  return rows.map((row) => ({
    startBlock: u64Of(row, "missing_blocks_start"),
    endBlock: u64Of(row, "missing_blocks_end"),
  }));
}
