/** The last block that was stored with each ingress key. These marks bind the database to one chain. */
import { ensureIngestTables } from "./ingest-tables.ts";
import { bytesOf, type Queries, toBigint, u64Of } from "./sql.ts";

export interface ChainMark {
  /** The id of the chain's origin block. */
  readonly originId: Uint8Array;
  readonly blockIndex: bigint;
  readonly blockId: Uint8Array;
}

/** Everything that the database knows about its chain. */
export interface ChainRecord {
  readonly marks: readonly ChainMark[];
  /** The output count of the latest stored block. It is the only evidence that the reference's servers leave. */
  readonly latest: { readonly blockIndex: bigint; readonly cumulativeTxoCount: bigint } | undefined;
}

/** The value of `table_oid`, which nothing reads, but which existing tables declare as `NOT NULL`. */
const TABLE_OID = "'ingest_chain_marks'::regclass::oid";

/** Records a key's mark within a transaction, unless the role cannot use the table. */
export async function writeChainMark(queries: Queries, key: Uint8Array, mark: ChainMark): Promise<void> {
  if (!(await ensureIngestTables(queries))) return;
  await queries.query(
    `INSERT INTO ingest_chain_marks (ingress_public_key, origin_id, block_number, block_id, table_oid)
     VALUES ($1, $2, $3, $4, ${TABLE_OID})
     ON CONFLICT (ingress_public_key) DO UPDATE SET block_number = $3, block_id = $4, table_oid = excluded.table_oid`,
    key,
    mark.originId,
    toBigint(mark.blockIndex),
    mark.blockId,
  );
}

/** Returns all marks, and the latest stored block that a ledger with `blockCount` blocks has too. */
export async function readChain(queries: Queries, blockCount: bigint): Promise<ChainRecord> {
  const marks = await readChainMarks(queries);
  const [latest] = await queries.query(
    `SELECT block_number::text, cumulative_txo_count::text FROM ingested_blocks WHERE block_number < $1
     ORDER BY ingested_blocks.block_number DESC LIMIT 1`,
    toBigint(blockCount),
  );
  return {
    marks,
    latest: latest && {
      blockIndex: u64Of(latest, "block_number"),
      cumulativeTxoCount: u64Of(latest, "cumulative_txo_count"),
    },
  };
}

export async function readChainMarks(queries: Queries): Promise<ChainMark[]> {
  if (!(await ensureIngestTables(queries))) return [];
  const rows = await queries.query("SELECT origin_id, block_number::text, block_id FROM ingest_chain_marks");
  return rows.map((row) => ({
    originId: bytesOf(row, "origin_id"),
    blockIndex: u64Of(row, "block_number"),
    blockId: bytesOf(row, "block_id"),
  }));
}
