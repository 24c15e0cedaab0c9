import { mkdirSync, readFileSync, rmdirSync } from "node:fs";
import { createClient } from "@connectrpc/connect";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { grpcTransport, MetricsRegistry } from "@mobilecoin-ts/service";
import { Health, HealthCheckResponse_ServingStatus as Status } from "@mobilecoin-ts/wire/gen/health_pb";
import { afterAll, beforeAll, expect, test } from "vitest";
import { makePeers, TestCluster, type TestServer } from "../testing/test-cluster.ts";

let cluster: TestCluster;
beforeAll(async () => {
  cluster = await TestCluster.create();
});
afterAll(() => cluster[Symbol.asyncDispose]());

async function isReady({ server }: TestServer): Promise<boolean> {
  using transport = grpcTransport(server.clientUri);
  return (await createClient(Health, transport).check({})).status === Status.SERVING;
}

test("a server is ready only with the published key, recovers it from a peer, and never overwrites it", async () => {
  const one = await cluster.start("one");
  // No key is published at the first installation.
  await expect.poll(() => isReady(one)).toBe(true);
  await one.client.activate();
  const key = one.server.ingressPublicKey;

  const metrics = new MetricsRegistry();
  const held = `fog_ingest_key_held{ingress_key="${bytesToHex(key)}",server="two.test:8453"}`;
  await using two = await cluster.start("two", { metrics });
  await expect.poll(() => metrics.text()).toContain(`${held} 0`);
  expect(await isReady(two)).toBe(false);
  await two.client.syncKeysFromRemote(one.server.peerUri.href);
  expect(await isReady(two)).toBe(true);
  expect(await metrics.text()).toContain(`${held} 1`);
  expect(await metrics.text()).not.toMatch(/^chain_/m);

  await makePeers(one, two);
  // A backup's key can be replaced while a peer holds it.
  await two.client.newKeys();
  await two.client.syncKeysFromRemote(one.server.peerUri.href);
  await one[Symbol.asyncDispose]();

  // Interrupt the first recovery just before it writes the new state.
  const obstacle = `${cluster.stateFile("one")}.part`;
  mkdirSync(obstacle);
  await expect(cluster.start("one", { enclave: cluster.site("new microcode") })).rejects.toThrow(".part");
  rmdirSync(obstacle);
  {
    await using updated = await cluster.start("one", { enclave: cluster.site("new microcode") });
    expect(updated.server.ingressPublicKey).toEqual(key);
    await expect.poll(() => updated.server.isActive).toBe(true);
  }

  await using empty = await cluster.start("empty");
  await makePeers(empty, two);
  await expect(empty.client.activate()).rejects.toThrow("holds the published ingress key");
  await expect(two.client.newKeys()).rejects.toThrow("no reachable peer holds a copy");
  await expect(two.client.syncKeysFromRemote(empty.server.peerUri.href)).rejects.toThrow("no reachable peer");
  expect(two.server.ingressPublicKey).toEqual(key);

  await cluster.database.reportLostIngressKey(key);
  await two.client.newKeys();
  expect(two.server.ingressPublicKey).not.toEqual(key);
});

test("the published report gets new evidence without a new block", async () => {
  const first = await cluster.start("idle network");
  await first.client.activate();
  const key = first.server.ingressPublicKey;
  const [before] = await cluster.database.reports();
  await first[Symbol.asyncDispose]();
  await using _ = await cluster.start("idle network");
  await expect
    .poll(async () => (await cluster.database.reports())[0]?.evidence)
    .not.toEqual(before?.evidence);
  expect(await cluster.database.reports()).toMatchObject([
    { ingressPublicKey: key, publicKeyExpiry: before?.publicKeyExpiry },
  ]);
  await cluster.database.reportLostIngressKey(key);
});

test("a single server keeps a state file that it cannot unseal until the key is no longer needed", async () => {
  const single = await cluster.start("single");
  await single.client.activate();
  const key = single.server.ingressPublicKey;
  // A retired key is needed until it expires.
  await single.client.retire();
  await single[Symbol.asyncDispose]();
  const file = cluster.stateFile("single");
  const original = readFileSync(file);
  const update = () => cluster.start("single", { enclave: cluster.site("new microcode") });
  await expect(update()).rejects.toMatchObject({ code: "IngressKeyUnavailable" });
  expect(readFileSync(file)).toEqual(original);

  await cluster.database.reportLostIngressKey(key);
  await using updated = await update();
  expect(updated.server.ingressPublicKey).not.toEqual(key);
  expect(readFileSync(`${file}.bak`)).toEqual(original);
});
