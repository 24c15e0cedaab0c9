import { IngestControllerMode, type IngestSummary } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { afterAll, beforeAll, expect, test } from "vitest";
import { FogUser } from "../testing/fog-user.ts";
import { makePeers, TestCluster, type TestServer } from "../testing/test-cluster.ts";

const { Active, Idle } = IngestControllerMode;
const VERSION = 2;

// Creating the database takes longer than all the tests, so they share it. Each test has its own servers and keys.
let cluster: TestCluster;
beforeAll(async () => {
  cluster = await TestCluster.create();
});
afterAll(() => cluster[Symbol.asyncDispose]());

const keyOf = ({ ingressPubkey }: IngestSummary) => ingressPubkey!.data;

/** Waits until the server has scanned every block. */
async function caughtUp({ client }: TestServer): Promise<void> {
  const count = cluster.chain.ledger.blockCount();
  await expect.poll(async () => (await client.status()).nextBlockIndex).toBe(count);
}

async function modeOf({ client }: TestServer): Promise<IngestControllerMode> {
  return (await client.status()).mode;
}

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

test("an active server resumes after a restart and decommissions its previous egress key", async () => {
  const user = new FogUser();
  const { next } = await cluster.database.userEvents(0n);
  let key: Uint8Array;
  {
    await using server = await cluster.start("stopped");
    key = keyOf(await server.client.activate());
    cluster.chain.add(user.output(1n, key, VERSION));
    await caughtUp(server);
  }
  cluster.chain.add(user.output(2n, key, VERSION));
  await using server = await cluster.start("stopped");
  await caughtUp(server);
  expect(await server.client.status()).toMatchObject({ mode: Active, ingressPubkey: { data: key } });
  expect(await cluster.valuesOf(user)).toEqual([1n, 2n]);
  const { events } = await cluster.database.userEvents(next);
  expect(events.map(({ kind }) => kind)).toEqual(["newInvocation", "decommissioned", "newInvocation"]);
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
  await server.client.reportLostIngressKey(key);
  const first = active.nextBlockIndex;
  const missed = [{ startBlock: first + 1n, endBlock: first + 4n }];
  expect(await server.client.missedBlockRanges()).toMatchObject(missed);
  // The server detects the lost key at the next block.
  cluster.chain.addEmpty(1);
  await expect.poll(() => modeOf(server)).toBe(Idle);
  await expect(server.client.activate()).rejects.toThrow("reported lost");
  await expect(server.client.reportLostIngressKey(key)).rejects.toThrow("already reported lost");
});

test("if two servers scan with the same key, one backs off and no payment is lost or duplicated", async () => {
  await using one = await cluster.start("first rival");
  await using two = await cluster.start("second rival");
  const user = new FogUser();
  await two.client.syncKeysFromRemote(one.server.peerUri.href);
  // The servers are not configured as peers.
  const key = keyOf(await one.client.activate());
  expect(keyOf(await two.client.activate())).toEqual(key);
  for (let value = 1n; value <= 6n; value++) cluster.chain.add(user.output(value, key, VERSION));
  await expect.poll(async () => (await Promise.all([one, two].map(modeOf))).sort()).toEqual([Idle, Active]);
  const winner = (await modeOf(one)) === Active ? one : two;
  await caughtUp(winner);
  expect((await cluster.valuesOf(user)).sort()).toEqual([1n, 2n, 3n, 4n, 5n, 6n]);
});
