import { randomBytes } from "node:crypto";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { NO_EVENTS, RecoveryDatabase, type UserEvent } from "./index.ts";
import { blockFacts, blocksOfKey, fetchRecords } from "./ingested-blocks.ts";
import { ingressKeyRecords, lastScannedBlock } from "./ingress-keys.ts";
import type { Queries } from "./sql.ts";
import { userEvents } from "./user-events.ts";

/** The URL of a PostgreSQL server on which tests can create databases. .ci/run starts one. */
const SERVER = process.env.MOBILECOIN_TEST_POSTGRES;

const key = (): Uint8Array => new Uint8Array(randomBytes(32));
const record = (n: number) => ({ searchKey: new Uint8Array(16).fill(n), payload: Uint8Array.of(n, n) });
const block = (index: bigint, ...records: number[]) => ({
  blockIndex: index,
  cumulativeTxoCount: (index + 1n) * 10n,
  signatureTimestamp: 2n ** 64n - 1n,
  records: records.map(record),
});

async function emptyServerDatabase(): Promise<{ url: string }> {
  const name = `recovery_${randomBytes(6).toString("hex")}`;
  await using session = await new PostgresServer(SERVER ?? "").connect();
  await session.query(`CREATE DATABASE ${name}`);
  const url = new URL(SERVER ?? "");
  url.pathname = `/${name}`;
  return { url: url.href };
}

const kinds = [
  { kind: "embedded", skipped: false, open: () => RecoveryDatabase.embedded() },
  {
    kind: "on a server",
    skipped: SERVER === undefined,
    open: async () => {
      const database = RecoveryDatabase.onServer({ ...(await emptyServerDatabase()), maxConnections: 4 });
      await database.migrate();
      return database;
    },
  },
];

describe.each(kinds)("the recovery database, $kind", ({ kind, skipped, open }) => {
  let database: RecoveryDatabase;
  const opened: RecoveryDatabase[] = [];

  beforeEach(async ({ skip }) => {
    skip(skipped, "MOBILECOIN_TEST_POSTGRES is not set");
    // Creating the schema takes longer than the tests, so they share one database. Each test uses its own keys.
    database = opened[0] ?? (await open());
    opened[0] = database;
  });
  afterAll(async () => opened[0]?.[Symbol.asyncDispose]());

  /** Registers a key that can be used to scan blocks. */
  async function scanningKey(from = 0n) {
    const ingress = key();
    const start = await database.newIngressKey(ingress, from);
    const egress = key();
    const invocation = {
      ingressPublicKey: ingress,
      egressPublicKey: egress,
      rngVersion: 0,
      startBlock: start,
    };
    return { ingress, egress, start, invocation };
  }

  test("applies migrations only once", async () => {
    expect(await database.migrate()).toBe(0);
  });

  test("starts a new key at the first unscanned block, and rejects a duplicate", async () => {
    const { ingress, start, invocation } = await scanningKey();
    await database.addBlock(invocation, block(start, 1));
    const next = key();
    expect(await database.newIngressKey(next, 0n)).toBe(start + 1n);
    expect(await database.ingressKeyStatus(next)).toEqual({
      startBlock: start + 1n,
      publicKeyExpiry: 0n,
      retired: false,
      lost: false,
    });
    await expect(database.newIngressKey(ingress, 0n)).rejects.toMatchObject({
      code: "IngressKeyUnsuccessfulInsert",
    });
    expect(await database.newIngressKey(key(), 2n ** 62n)).toBe(2n ** 62n);
  });

  test("stores all blocks of a batch or none", async () => {
    const { ingress, start, invocation } = await scanningKey();
    // This batch takes two statements.
    const batch = Array.from({ length: 1001 }, (_, i) => block(start + BigInt(i), i));
    const added = await database.addBlocks(invocation, batch);
    expect(await database.addBlocks(invocation, batch)).toEqual(added);
    const { next } = await database.userEvents(0n);
    const other = { ...invocation, egressPublicKey: key() };
    const overlapping = [block(start + 1000n), block(start + 1001n)];
    expect(await database.addBlocks(other, overlapping)).toEqual({ kind: "scannedByAnother" });
    expect(await database.blocksOfKey(ingress, start + 998n, 10)).toEqual(batch.slice(998));
    expect(await database.blocksOfKey(ingress, start, 2000)).toHaveLength(batch.length);
    expect((await database.userEvents(next)).events).toEqual([]);
  });

  test("stores a block and its new invocation only for the first server with a given key", async () => {
    const { ingress, start, invocation } = await scanningKey();
    const { next } = await database.userEvents(0n);
    const added = await database.addBlock(invocation, block(start, 1, 2));
    if (added.kind !== "added") throw new Error(added.kind);
    const rival = { ...invocation, egressPublicKey: key() };
    expect(await database.addBlock(rival, block(start, 3))).toEqual({ kind: "scannedByAnother" });
    expect(await database.addBlock(added.invocation, block(start + 1n))).toEqual(added);
    // A server that never received the confirmation stores the block again.
    expect(await database.addBlock(invocation, block(start, 1, 2))).toEqual(added);
    expect(await database.addBlock(added.invocation, block(start + 1n))).toEqual(added);

    const blocks = await database.blocksOfKey(ingress, start, 10);
    expect(blocks).toEqual([block(start, 1, 2), block(start + 1n)]);
    expect(await database.invocationOfBlock(ingress, start)).toBe(added.invocation);
    expect(await database.lastScannedBlock(ingress)).toBe(start + 1n);
    expect(await database.blockFacts(start)).toMatchObject({ cumulativeTxoCount: (start + 1n) * 10n });
    // The other server's invocation was never announced.
    expect((await database.userEvents(next)).events).toEqual([
      {
        id: expect.any(BigInt),
        kind: "newInvocation",
        invocation: added.invocation,
        egressPublicKey: invocation.egressPublicKey,
        rngVersion: 0,
        startBlock: start,
      },
    ]);
  });

  test("returns only consecutive blocks", async () => {
    const { ingress, start, invocation } = await scanningKey();
    const added = await database.addBlock(invocation, block(start));
    if (added.kind !== "added") throw new Error(added.kind);
    await database.addBlock(added.invocation, block(start + 2n));
    expect(await database.blocksOfKey(ingress, start, 10)).toHaveLength(1);
    expect(await database.blocksOfKey(ingress, start + 1n, 10)).toHaveLength(0);
    expect(await database.recordsOfKey(ingress, start, 10)).toEqual({
      blockCount: 1,
      records: [],
      lastInvocation: added.invocation,
    });
    expect(await database.recordsOfKey(ingress, start + 1n, 10)).toEqual({ blockCount: 0, records: [] });
  });

  test("stores no block from a position that would leave a gap in the blocks or search keys", async () => {
    const { ingress, start, invocation } = await scanningKey();
    const [first, second] = [
      await database.newIngestInvocation(invocation),
      await database.newIngestInvocation({ ...invocation, egressPublicKey: key(), startBlock: start + 1n }),
    ];
    const add = (id: bigint, nextBlock: bigint, ingressPublicKey = ingress) =>
      database.addBlocks(id, [block(nextBlock)], { ingressPublicKey, nextBlock, invocation: id });
    await expect(add(first, start, key())).rejects.toThrow("the ingress key is missing");
    await expect(add(first, start + 1n)).rejects.toThrow(`blocks ${start} to ${start} are missing`);
    const position = { ingressPublicKey: ingress, nextBlock: start, invocation: first, keyCount: 1000 };
    await expect(database.addBlocks(first, [block(start)], position)).rejects.toThrow(
      "an ingress key is missing",
    );
    await add(first, start);
    await add(second, start + 1n);
    await expect(add(first, start + 2n)).rejects.toThrow(`invocation ${first} are missing`);
    await database.decommissionIngestInvocation(second);
    await expect(add(second, start + 2n)).rejects.toThrow(`invocation ${second} is decommissioned`);
    // A retry of a committed block still succeeds.
    expect(await add(second, start + 1n)).toEqual({ kind: "added", invocation: second });
    expect(await database.lastScannedBlock(ingress)).toBe(start + 1n);
  });

  test("issues ids from the clock, so that a restored database does not repeat them", async () => {
    // The margin allows for a server whose clock differs from this machine's.
    const anHourAgo = BigInt(Date.now() - 3_600_000);
    expect(await database.newIngestInvocation((await scanningKey()).invocation)).toBeGreaterThan(anHourAgo);
    expect((await database.userEvents(0n)).next).toBeGreaterThan(anHourAgo);
  });

  test("returns the records of several blocks in order", async () => {
    const { ingress, start, invocation } = await scanningKey();
    const blocks = [block(start, 1, 2), block(start + 1n), block(start + 2n, 3), block(start + 3n, 4)];
    await database.addBlocks(invocation, blocks.slice(0, 2));
    await database.addBlocks({ ...invocation, egressPublicKey: key() }, blocks.slice(2));
    expect(await database.recordsOfKey(ingress, start, 3)).toEqual({
      blockCount: 3,
      lastInvocation: await database.invocationOfBlock(ingress, start + 2n),
      records: [1, 2, 3].map(record),
    });
  });

  test("keeps the order of records that span many rows", async () => {
    const { ingress, start, invocation } = await scanningKey();
    const records = Array.from({ length: 24 }, (_, i) => ({
      ...record(i),
      payload: new Uint8Array(15_001).fill(i),
    }));
    const blocks = records.map((one, i) => ({ ...block(start + BigInt(i)), records: [one] }));
    await database.addBlocks(invocation, blocks.slice(0, -1));
    await database.addBlocks({ ...invocation, egressPublicKey: key() }, blocks.slice(-1));
    expect(await database.recordsOfKey(ingress, start, 100)).toEqual({
      blockCount: 24,
      lastInvocation: await database.invocationOfBlock(ingress, start + 23n),
      records,
    });
  });

  // The embedded database takes seconds to transfer this much data.
  if (kind !== "embedded")
    test("returns no further block after 4 MiB of records", async () => {
      const { ingress, start, invocation } = await scanningKey();
      const large = {
        ...block(start + 1n),
        records: [{ ...record(2), payload: new Uint8Array(4 * 2 ** 20) }],
      };
      await database.addBlocks(invocation, [block(start, 1), large, block(start + 2n, 3)]);
      expect((await database.recordsOfKey(ingress, start, 10)).blockCount).toBe(2);
    });

  test("sorts blocks and keys numerically, not lexically", async () => {
    const { ingress, start, invocation } = await scanningKey(999n);
    const added = await database.addBlock(invocation, block(start));
    if (added.kind !== "added") throw new Error(added.kind);
    await database.addBlock(added.invocation, block(start + 1n));
    expect(await database.blocksOfKey(ingress, start, 1)).toEqual([block(start)]);
    const { ingress: next } = await scanningKey();
    const keys = await database.ingressKeyRecords({ startBlockAtLeast: start });
    expect(keys.slice(0, 2).map(({ ingressPublicKey }) => ingressPublicKey)).toEqual([ingress, next]);
  });

  test("replaces an invocation, and decommissions it only once", async () => {
    const { start, invocation } = await scanningKey();
    const first = await database.newIngestInvocation(invocation);
    const { next } = await database.userEvents(0n);
    const second = await database.newIngestInvocation({
      ...invocation,
      egressPublicKey: key(),
      previous: first,
    });
    expect(await database.decommissionIngestInvocation(first)).toBe(false);
    expect(await database.decommissionIngestInvocation(second)).toBe(true);
    const { events } = await database.userEvents(next);
    expect(events.map(({ kind }) => kind)).toEqual(["decommissioned", "newInvocation", "decommissioned"]);
    expect(events[0]).toMatchObject({ kind: "decommissioned", invocation: first, lastIngestedBlock: 0n });
    expect((await database.userEvents(events[0]!.id)).events).toEqual(events.slice(1));
    const ranges = await database.ingestableRanges();
    expect(ranges.find((range) => range.invocation === first)).toEqual({
      invocation: first,
      startBlock: start,
      decommissioned: true,
      lastIngestedBlock: undefined,
    });
    expect(await database.expiredInvocations(3600)).not.toContain(second);
    // The block is stored even if the previous invocation was already decommissioned.
    const third = { ...invocation, egressPublicKey: key(), previous: second };
    expect(await database.addBlock(third, block(start))).toMatchObject({ kind: "added" });
  });

  test("records a lost key's unscanned blocks as missed, only once", async () => {
    const { ingress, start, invocation } = await scanningKey();
    const report = { fogReportId: "lost", ingressPublicKey: ingress, evidence: key() };
    await database.publishReport({ ...report, publicKeyExpiry: start + 10n });
    await database.addBlock(invocation, block(start));
    const { next } = await database.userEvents(0n);
    await database.reportLostIngressKey(ingress);
    expect((await database.userEvents(next)).events).toMatchObject([
      { kind: "missingBlocks", startBlock: start + 1n, endBlock: start + 10n },
    ]);
    expect(await database.missedBlockRanges()).toContainEqual({
      startBlock: start + 1n,
      endBlock: start + 10n,
    });
    await expect(database.reportLostIngressKey(ingress)).rejects.toMatchObject({
      code: "UserEventSchemaViolation",
    });
    await expect(database.reportLostIngressKey(key())).rejects.toMatchObject({ code: "MissingIngressKey" });
    // The key must not be used again.
    const status = await database.publishReport({ ...report, publicKeyExpiry: start + 99n });
    expect(status.lost).toBe(true);
    expect(status.publicKeyExpiry).toBe(start + 10n);
    expect((await database.reports()).map(({ fogReportId }) => fogReportId)).not.toContain("lost");
  });

  test("keeps the latest report per id and the highest expiry per key, and publishes none for a retired key", async () => {
    const { ingress } = await scanningKey();
    const report = { fogReportId: "r", ingressPublicKey: ingress, evidence: key(), publicKeyExpiry: 500n };
    await database.publishReport(report);
    await database.publishReport({ ...report, publicKeyExpiry: 400n });
    expect((await database.ingressKeyStatus(ingress))?.publicKeyExpiry).toBe(500n);
    const published = async () => (await database.reports()).filter(({ fogReportId }) => fogReportId === "r");
    expect(await published()).toEqual([{ ...report, publicKeyExpiry: 400n }]);
    await database.retireIngressKey(ingress);
    expect(await database.publishReport({ ...report, publicKeyExpiry: 900n })).toMatchObject({
      retired: true,
      publicKeyExpiry: 500n,
    });
    expect(await published()).toEqual([{ ...report, publicKeyExpiry: 400n }]);
    await database.removeReport("r");
    expect(await published()).toEqual([]);
    await expect(database.publishReport({ ...report, ingressPublicKey: key() })).rejects.toMatchObject({
      code: "MissingIngressKey",
    });
  });

  test("reports two keys with the same missed range as lost", async () => {
    const status = { startBlock: 8000n, publicKeyExpiry: 8005n, retired: false, lost: false };
    const { next } = await database.userEvents(0n);
    for (const ingressPublicKey of [key(), key()]) {
      await database.coordination.changeKeys([{ kind: "writeBack", ingressPublicKey, ...status }]);
      await database.reportLostIngressKey(ingressPublicKey);
      expect(await database.ingressKeyStatus(ingressPublicKey)).toMatchObject({ lost: true });
    }
    expect((await database.userEvents(next)).events).toMatchObject([{ startBlock: 8000n, endBlock: 8005n }]);
  });

  test("restores a key's record, and extends the missed range of a lost key", async () => {
    const ingressPublicKey = key();
    const status = { startBlock: 9000n, publicKeyExpiry: 9005n, retired: false, lost: false };
    const restore = async (changes: object) => {
      const [change] = await database.coordination.changeKeys([
        { kind: "writeBack", ingressPublicKey, ...status, ...changes },
      ]);
      return change?.hasChanged;
    };
    expect([await restore({}), await restore({})]).toEqual([true, false]);
    expect(await database.ingressKeyStatus(ingressPublicKey)).toEqual(status);
    expect([await restore({ retired: true }), await restore({})]).toEqual([true, false]);
    expect(await database.ingressKeyStatus(ingressPublicKey)).toMatchObject({ retired: true });
    // A later expiry shows that the key was unretired afterwards.
    await restore({ publicKeyExpiry: 9006n });
    expect(await database.ingressKeyStatus(ingressPublicKey)).toMatchObject({ retired: false });
    await database.reportLostIngressKey(ingressPublicKey);
    expect(await restore({ publicKeyExpiry: 9010n, retired: true })).toBe(true);
    expect(await database.ingressKeyStatus(ingressPublicKey)).toEqual({
      startBlock: 9000n,
      publicKeyExpiry: 9010n,
      retired: true,
      lost: true,
    });
    expect((await database.missedBlockRanges()).at(-1)).toEqual({ startBlock: 9006n, endBlock: 9010n });
  });

  test("filters keys by status", async () => {
    const { ingress, start, invocation } = await scanningKey();
    const mine = async (filter: object) =>
      (await database.ingressKeyRecords({ startBlockAtLeast: start, ...filter })).filter(
        ({ ingressPublicKey }) => Buffer.compare(ingressPublicKey, ingress) === 0,
      );
    expect(await mine({})).toHaveLength(1);
    expect(await mine({ startBlockAtLeast: start + 1n })).toHaveLength(0);
    expect(await mine({ onlyUnexpired: true })).toHaveLength(0);
    await database.publishReport({
      fogReportId: "k",
      ingressPublicKey: ingress,
      evidence: key(),
      publicKeyExpiry: start + 5n,
    });
    await database.addBlock(invocation, block(start));
    expect(await mine({ onlyUnexpired: true })).toMatchObject([{ lastScannedBlock: start }]);
    await database.retireIngressKey(ingress);
    expect(await mine({})).toHaveLength(0);
    expect(await mine({ includeRetired: true })).toHaveLength(1);
    await database.retireIngressKey(ingress, false);
    await database.reportLostIngressKey(ingress);
    expect(await mine({})).toHaveLength(0);
    expect(await mine({ includeLost: true })).toHaveLength(1);
  });

  test("returns no events for NO_EVENTS", async () => {
    expect(await database.userEvents(NO_EVENTS)).toEqual({ events: [], next: NO_EVENTS });
  });

  test("numbers events from concurrent writers in the order in which they become visible", async () => {
    const { next: start } = await database.userEvents(0n);
    const writers = Array.from({ length: 12 }, async () => {
      const { invocation } = await scanningKey();
      await database.newIngestInvocation(invocation);
    });
    let cursor = start;
    const seen: UserEvent[] = [];
    const done = Promise.all(writers);
    for (let i = 0; seen.length < 12 && i < 10_000; i++) {
      const { events, next } = await database.userEvents(cursor);
      seen.push(...events);
      cursor = next;
    }
    await done;
    expect(seen).toHaveLength(12);
  });
});

test("polls read a constant number of blocks after a rotation, before and after a vacuum", async ({
  skip,
}) => {
  skip(SERVER === undefined, "MOBILECOIN_TEST_POSTGRES is not set");
  const { url } = await emptyServerDatabase();
  await using database = RecoveryDatabase.onServer({ url });
  await database.migrate();
  await using session = await new PostgresServer(url).connect();
  const keys = [key(), key()];
  for (const [id, ingress] of keys.entries()) {
    await database.newIngressKey(ingress, BigInt(10_000 * id));
    await session.query(
      `INSERT INTO ingest_invocations (id, ingress_public_key, egress_public_key, last_active_at, start_block, decommissioned, rng_version)
       VALUES (${id}, $1, $1, now(), 0, true, 0)`,
      [ingress],
    );
  }
  await session.query(
    "INSERT INTO user_events (event_type, decommission_ingest_invocation_id) VALUES ('decommission_ingest_invocation', 0)",
  );
  await session.query(
    `INSERT INTO ingested_blocks (ingest_invocation_id, ingress_public_key, block_number, cumulative_txo_count,
       block_signature_timestamp, proto_ingested_block_data)
     SELECT id, ingress_public_key, block, block, 0, convert_to(repeat('x', 780), 'utf8')
     FROM generate_series(0, 19999) AS block JOIN ingest_invocations ON id = block / 10000 ORDER BY block`,
  );
  const queries: Queries = { query: (statement, ...parameters) => session.query(statement, parameters) };
  const countRows = async () => {
    const [row] = await session.query(
      "SELECT sum(pg_stat_get_xact_tuples_returned(oid))::text AS total FROM pg_class WHERE relname LIKE '%ingested_blocks%'",
    );
    return Number(row?.total);
  };

  // Without statistics, an estimate that grows with the table leads to a slow plan.
  let plan = "";
  const explain: Queries["query"] = async (statement, ...parameters) => {
    plan = JSON.stringify(await session.query(`EXPLAIN ${statement}`, parameters));
    return [];
  };
  await blockFacts({ query: explain }, 19_999n);
  expect(plan).toMatch(/Limit +\(cost=\S+ rows=1 .*Index Scan using \w+ on ingested_blocks/);

  for (const maintenance of [undefined, "ANALYZE", "VACUUM ANALYZE"]) {
    if (maintenance !== undefined) await session.query(`${maintenance} ingested_blocks`);
    await session.query("BEGIN");
    const before = await countRows();
    expect(await ingressKeyRecords(queries, {})).toMatchObject([
      { lastScannedBlock: 9_999n },
      { lastScannedBlock: 19_999n },
    ]);
    expect(await lastScannedBlock(queries, keys[0]!)).toBe(9_999n);
    expect((await userEvents(queries, 0n)).events).toMatchObject([{ lastIngestedBlock: 9_999n }]);
    expect((await countRows()) - before).toBeLessThan(20);

    expect(await blockFacts(queries, 19_999n)).toMatchObject({ cumulativeTxoCount: 19_999n });
    expect(await blocksOfKey(queries, keys[0]!, 10_000n, 10)).toEqual([]);
    expect(await fetchRecords(queries, keys[0]!, 10_000n, 10)).toMatchObject({ blockCount: 0 });
    expect((await countRows()) - before).toBeLessThan(50);
    await session.query("COMMIT");
  }
});
