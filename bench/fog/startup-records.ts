/** Generates a recovery database whose blocks alternate between two and three records, like the main network's. */
import { hash } from "node:crypto";
import { join } from "node:path";
import type { EncryptedTxOutRecord } from "@mobilecoin-ts/fog";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import pg from "pg";
import { generateOnce } from "../../test/testkit/ledger/generate-once.ts";
import { hasPostgres, temporaryPostgres } from "../../test/testkit/postgres/temporary-postgres.ts";

const PAYLOAD_LENGTH = 237;
const INGRESS_KEY = new Uint8Array(32).fill(1);
const BLOCKS_PER_STATEMENT = 200_000;

/** Returns the record with the given index. Its payload repeats its search key. */
export function recordAt(index: number): EncryptedTxOutRecord {
  const searchKey = new Uint8Array(hash("md5", `${index}`, "buffer"));
  return { searchKey, payload: Uint8Array.from({ length: PAYLOAD_LENGTH }, (_, i) => searchKey[i % 16]!) };
}

const blockCountFor = (records: number): number => Math.ceil((2 * records) / 5);

/** Returns the URL of a PostgreSQL server that has the records and runs until `stack` is disposed. */
export async function prepareDatabase(
  cacheFolder: string,
  records: number,
  stack: AsyncDisposableStack,
): Promise<string> {
  if (!hasPostgres()) throw new Error("this benchmark needs PostgreSQL; install its server programs");
  const blockCount = blockCountFor(records);
  const folder = await generateOnce(join(cacheFolder, `postgres-${records}`), async (partial) => {
    using postgres = temporaryPostgres(partial);
    await addFirstBlock(postgres.url);
    const client = new pg.Client(postgres.url);
    await client.connect();
    for (let start = 1; start < blockCount; start += BLOCKS_PER_STATEMENT) {
      process.stderr.write(`block ${start} of ${blockCount}\n`);
      await client.query(insertBlocks(start, Math.min(start + BLOCKS_PER_STATEMENT, blockCount), records));
    }
    await client.query("VACUUM ANALYZE");
    await client.end();
  });
  return stack.use(temporaryPostgres(folder)).url;
}

/** Creates the schema and stores the first block in the way that ingest does. */
async function addFirstBlock(url: string): Promise<void> {
  await using database = RecoveryDatabase.onServer({ url });
  await database.migrate();
  await database.newIngressKey(INGRESS_KEY, 0n);
  const invocation = await database.newIngestInvocation({
    ingressPublicKey: INGRESS_KEY,
    egressPublicKey: new Uint8Array(32).fill(2),
    rngVersion: 0,
    startBlock: 0n,
  });
  await database.addBlock(invocation, {
    blockIndex: 0n,
    cumulativeTxoCount: 2n,
    signatureTimestamp: 0n,
    records: [recordAt(0), recordAt(1)],
  });
}

/** Returns a statement that stores the same rows as ingest, much faster. The byte strings are protobuf framing. */
function insertBlocks(start: number, end: number, records: number): string {
  return `INSERT INTO ingested_blocks (ingest_invocation_id, ingress_public_key, block_number, cumulative_txo_count,
      block_signature_timestamp, proto_ingested_block_data)
    SELECT id, ingress_public_key, block, least(5 * (block + 1) / 2, ${records}), block, (
      SELECT decode(string_agg('0a82020a10' || md5(i::text) || '12ed01' ||
        left(repeat(md5(i::text), 15), ${2 * PAYLOAD_LENGTH}), ''), 'hex')
      FROM generate_series(5 * block / 2, least(5 * (block + 1) / 2, ${records}) - 1) AS i)
    FROM ingest_invocations, generate_series(${start}, ${end - 1}) AS block`;
}
