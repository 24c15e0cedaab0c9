import { EnclaveError } from "@mobilecoin-ts/enclave";
import { RecoveryError } from "@mobilecoin-ts/recovery";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { PostgresError } from "@mobilecoin-ts/service/postgres";
import { IngestControllerMode, type IngestSummary } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { FogUser } from "../testing/fog-user.ts";
import { makePeers, TestCluster, type TestServer } from "../testing/test-cluster.ts";
import { TrustedHalf } from "./enclave-handle.ts";
import { StateFile } from "./state-file.ts";

const { Active, Idle } = IngestControllerMode;
const VERSION = 2;

// Creating the database takes longer than all the tests, so they share it. Each test has its own servers and keys.
let cluster: TestCluster;
beforeAll(async () => {
  cluster = await TestCluster.create();
});
afterAll(() => cluster[Symbol.asyncDispose]());
afterEach(() => vi.restoreAllMocks());

const keyOf = ({ ingressPubkey }: IngestSummary) => ingressPubkey!.data;

/** Waits until the server has scanned every block. */
async function caughtUp({ client }: TestServer): Promise<void> {
  const count = cluster.chain.ledger.blockCount();
  await expect.poll(async () => (await client.status()).nextBlockIndex).toBe(count);
}

async function modeOf({ client }: TestServer): Promise<IngestControllerMode> {
  return (await client.status()).mode;
}

/** Appends one block per value without yielding, so that the server falls behind by all of them. */
function payInBlocks(user: FogUser, key: Uint8Array, values: readonly bigint[]): void {
  for (const value of values) cluster.chain.add(user.output(value, key, VERSION));
}

const connectionLost = () => new RecoveryError("Connection", "cannot reach the recovery database");
const oneTo = (length: number) => Array.from({ length }, (_, i) => BigInt(i + 1));

test("fails over from the active server to a backup without losing a payment", async () => {
  await using one = await cluster.start("one");
  await using two = await cluster.start("two");
  await using three = await cluster.start("three");
  await makePeers(one, two, three);
  const user = new FogUser();
  const active = await one.client.activate();
  const nextBlockIndex = cluster.chain.ledger.blockCount();
  expect(active).toMatchObject({ mode: Active, nextBlockIndex, peers: { length: 3 } });
  const key = keyOf(active);
  for (const backup of [two, three]) {
    expect(await backup.client.status()).toMatchObject({ mode: Idle, ingressPubkey: { data: key } });
  }
  await expect(two.client.activate()).rejects.toThrow("Another peer is unexpectedly active");
  await expect(one.client.newKeys()).rejects.toThrow("unless server is idle");

  cluster.chain.add(user.output(1n, key, VERSION), user.output(2n, key, VERSION));
  await caughtUp(one);
  expect(await cluster.valuesOf(user)).toEqual([1n, 2n]);

  await one[Symbol.asyncDispose]();
  cluster.chain.add(user.output(3n, key, VERSION));
  await expect(two.client.activate()).rejects.toThrow(/request to peer .* failed/);
  await makePeers(two, three);
  await two.client.activate();
  await caughtUp(two);
  expect(await cluster.valuesOf(user)).toEqual([1n, 2n, 3n]);
});

test("deferred blocks prevent a new key, but not a failover", async () => {
  const { chain, database } = cluster;
  await using first = await cluster.start("syncing");
  await using backup = await cluster.start("syncing backup");
  await makePeers(first, backup);
  await chain.addDeferred();
  await expect(first.client.activate()).rejects.toThrow(/failed_precondition.*long ledger sync/);
  const key = keyOf(await first.client.status());
  expect(await database.ingressKeyStatus(key)).toBeUndefined();

  await chain.ledger.deferred.publish();
  const nextBlockIndex = chain.ledger.blockCount();
  expect(await first.client.activate()).toMatchObject({ mode: Active, nextBlockIndex });

  await first[Symbol.asyncDispose]();
  await makePeers(backup);
  await chain.addDeferred();
  expect(await backup.client.activate()).toMatchObject({ mode: Active, nextBlockIndex });
  await chain.ledger.deferred.publish();
  await caughtUp(backup);
});

test("an active server resumes after a restart and decommissions its previous egress key", async () => {
  const user = new FogUser();
  const { next } = await cluster.database.userEvents(0n);
  let key: Uint8Array;
  {
    await using server = await cluster.start("stopped");
    key = keyOf(await server.client.activate());
    cluster.chain.add(user.output(1n, key, VERSION));
    await caughtUp(server);
    // The server stops after it has scanned a batch, but before it has stored it.
    const addBlocks = vi.spyOn(cluster.database, "addBlocks").mockRejectedValue(connectionLost());
    payInBlocks(user, key, [2n, 3n]);
    await expect.poll(() => addBlocks.mock.lastCall?.[1].length).toBe(2);
  }
  vi.restoreAllMocks();
  await using server = await cluster.start("stopped");
  await caughtUp(server);
  expect(await server.client.status()).toMatchObject({ mode: Active, ingressPubkey: { data: key } });
  expect(await cluster.valuesOf(user)).toEqual([1n, 2n, 3n]);
  const { events } = await cluster.database.userEvents(next);
  expect(events.map(({ kind }) => kind)).toEqual(["newInvocation", "decommissioned", "newInvocation"]);
});

test.for([
  ["an outage", connectionLost()],
  ["a rejected login", new PostgresError("Rejected", "password authentication failed")],
] as const)("an active server resumes after a restart during %s", async ([name, error]) => {
  {
    await using server = await cluster.start(name);
    await server.client.activate();
  }
  const read = vi.spyOn(cluster.database, "lastScannedBlock").mockRejectedValue(error);
  {
    await using server = await cluster.start(name);
    await expect.poll(() => read).toHaveBeenCalled();
    expect(await modeOf(server)).toBe(Idle);
  }
  read.mockRestore();
  await using server = await cluster.start(name);
  await expect.poll(() => modeOf(server)).toBe(Active);
});

test("a server does not resume if a peer was activated while it waited for the database", async () => {
  await using peer = await cluster.start("successor");
  {
    await using server = await cluster.start("overtaken");
    await makePeers(server, peer);
    await server.client.activate();
  }
  await peer.client.setPeers([peer.server.peerUri.href]);
  const response = Promise.withResolvers<undefined>();
  const read = vi.spyOn(cluster.database, "lastScannedBlock").mockReturnValueOnce(response.promise);
  {
    await using _server = await cluster.start("overtaken");
    await expect.poll(() => read).toHaveBeenCalled();
    await peer.client.activate();
    response.resolve(undefined);
  }
  const saved = new StateFile(cluster.stateFile("overtaken")).readOrPutAside(silentLogger);
  expect(saved?.summary?.mode).toBe(Idle);
});

test("catches up in batches, across an unconfirmed commit and a full user table", async () => {
  await using server = await cluster.start("behind", { userCapacity: 16 });
  const { database, chain } = cluster;
  const user = new FogUser();
  const active = await server.client.activate();
  const [key, first] = [keyOf(active), active.nextBlockIndex];
  const { next } = await database.userEvents(0n);
  const commit = database.addBlocks.bind(database);
  const addBlocks = vi.spyOn(database, "addBlocks").mockImplementationOnce(async (...batch) => {
    await commit(...batch);
    throw connectionLost();
  });
  // The table holds 20 outputs, so it fills up at the third output of the sixth batch.
  payInBlocks(user, key, oneTo(2));
  await caughtUp(server);
  payInBlocks(user, key, oneTo(24).slice(2));
  await caughtUp(server);
  expect(addBlocks.mock.calls.map(([, blocks]) => blocks.length)).toEqual([2, 2, 4, 4, 4, 4, 4, 2]);
  expect(await cluster.valuesOf(user)).toEqual(oneTo(24));
  expect((await database.userEvents(next)).events).toMatchObject([
    { kind: "newInvocation", startBlock: first },
    { kind: "decommissioned", lastIngestedBlock: first + 17n },
    { kind: "newInvocation", startBlock: first + 18n },
  ]);
  const stored = await database.blocksOfKey(key, first, 100);
  expect(stored).toHaveLength(24);
  for (const { blockIndex, records, ...facts } of stored) {
    expect(records).toHaveLength(1);
    expect(facts).toEqual({
      cumulativeTxoCount: chain.ledger.block(blockIndex).cumulativeTxOutCount,
      signatureTimestamp: chain.ledger.blockSignature(blockIndex)?.signedAt,
    });
  }
  const publicKeyExpiry = first + 23n + active.pubkeyExpiryWindow;
  expect(await database.reports()).toMatchObject([{ publicKeyExpiry }]);
  expect(await database.ingressKeyStatus(key)).toMatchObject({ publicKeyExpiry });
});

test("rotates the egress key after a failed scan, and stops if the user table is broken", async () => {
  const onFatal = vi.fn();
  await using server = await cluster.start("failing", { onFatal, maxTransactions: 2 });
  const user = new FogUser();
  const key = keyOf(await server.client.activate());
  // This block takes two enclave calls.
  cluster.chain.add(...oneTo(3).map((value) => user.output(value, key, VERSION)));
  await caughtUp(server);
  const { scan } = TrustedHalf.prototype;
  const spy = vi.spyOn(TrustedHalf.prototype, "scan").mockImplementationOnce(async function (
    this: TrustedHalf,
    request,
  ) {
    await scan.call(this, request);
    throw new Error("the response was lost");
  });
  payInBlocks(user, key, [4n, 5n]);
  await caughtUp(server);
  expect(spy.mock.calls.map(([{ blocks }]) => blocks.length)).toEqual([2, 1, 1]);
  expect(await cluster.valuesOf(user)).toEqual(oneTo(5));
  expect(onFatal).not.toHaveBeenCalled();

  const remote = { code: "StashFull", message: "the ORAM failed", data: {} };
  spy.mockRejectedValue(new EnclaveError("CallFailed", remote.message, { remote }));
  cluster.chain.addEmpty(1);
  await expect.poll(() => onFatal.mock.calls).toMatchObject([[{ code: "UserTableBroken" }]]);
});

test("rotates the egress key if an operator decommissions its invocation", async () => {
  const { database } = cluster;
  // Without the periodic check, the server must notice in the transaction that stores the block.
  vi.spyOn(database, "checkScanPosition").mockResolvedValue();
  await using server = await cluster.start("cleaned up");
  const user = new FogUser();
  const key = keyOf(await server.client.activate());
  payInBlocks(user, key, [1n]);
  await caughtUp(server);
  const { ingestInvocationId } = await server.client.status();
  await database.decommissionIngestInvocation(ingestInvocationId);
  const blockIndex = cluster.chain.add(user.output(2n, key, VERSION));
  await caughtUp(server);
  expect(await database.invocationOfBlock(key, blockIndex)).toBeGreaterThan(ingestInvocationId);
  expect(await cluster.valuesOf(user)).toEqual([1n, 2n]);
});

test("keeps scanning with a retired key until it expires", async () => {
  await using server = await cluster.start("retired", { pubkeyExpiryWindow: 2n });
  const active = await server.client.activate();
  cluster.chain.addEmpty(1);
  await caughtUp(server);
  expect(await server.client.retire()).toMatchObject({ mode: Active });
  cluster.chain.addEmpty(5);
  await expect.poll(() => modeOf(server)).toBe(Idle);
  const startBlockAtLeast = active.nextBlockIndex;
  const records = await server.client.ingressKeyRecords({ startBlockAtLeast, includeRetired: true });
  // The last report was published before the first of the blocks.
  const pubkeyExpiry = startBlockAtLeast + 2n;
  expect(records).toMatchObject([{ retired: true, pubkeyExpiry, lastScannedBlock: pubkeyExpiry }]);
  await expect(server.client.activate()).rejects.toThrow("is retired");

  await server.client.newKeys();
  expect(keyOf(await server.client.activate())).not.toEqual(keyOf(active));
  await caughtUp(server);
});

test("reports the unscanned blocks of a lost key to wallets", async () => {
  await using server = await cluster.start("lost", { pubkeyExpiryWindow: 4n });
  const active = await server.client.activate();
  const key = keyOf(active);
  cluster.chain.addEmpty(1);
  await caughtUp(server);
  await expect(server.client.reportLostIngressKey(key)).rejects.toThrow("this server is scanning with it");
  // A server of an older release would accept the report.
  await cluster.database.reportLostIngressKey(key);
  const first = active.nextBlockIndex;
  const missed = [{ startBlock: first + 1n, endBlock: first + 4n }];
  expect(await server.client.missedBlockRanges()).toMatchObject(missed);
  // The server detects the lost key at the next block.
  cluster.chain.addEmpty(1);
  await expect.poll(() => modeOf(server)).toBe(Idle);
  // The server reports that it is idle before it has finished rotating its egress key.
  await expect.poll(() => server.client.activate().catch(String)).toContain("reported lost");
  await expect(server.client.reportLostIngressKey(key)).rejects.toThrow("already reported lost");
});

test("if two servers scan with the same key, one backs off and no payment is lost or duplicated", async () => {
  await using one = await cluster.start("first of two");
  await using two = await cluster.start("second of two");
  const user = new FogUser();
  await two.client.syncKeysFromRemote(one.server.peerUri.href);
  // The servers are not configured as peers.
  const key = keyOf(await one.client.activate());
  expect(keyOf(await two.client.activate())).toEqual(key);
  payInBlocks(user, key, oneTo(6));
  await expect.poll(async () => (await Promise.all([one, two].map(modeOf))).sort()).toEqual([Idle, Active]);
  const winner = (await modeOf(one)) === Active ? one : two;
  await caughtUp(winner);
  expect((await cluster.valuesOf(user)).sort()).toEqual([1n, 2n, 3n, 4n, 5n, 6n]);
});

test("reports the number of invocations, including decommissioned ones", async () => {
  for (const run of ["start", "restart"]) {
    await using server = await cluster.start("counted");
    if (run === "start") await server.client.activate();
    cluster.chain.addEmpty(1);
    await caughtUp(server);
  }
  const { length } = await cluster.database.ingestableRanges();
  expect(length).toBeGreaterThanOrEqual(2);
  const metrics = new MetricsRegistry();
  await using _idle = await cluster.start("counting", { metrics });
  await expect.poll(() => metrics.text()).toContain(`fog_ingest_gauge{op="invocation_count"} ${length}\n`);
});
