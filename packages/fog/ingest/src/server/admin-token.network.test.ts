import { Code, ConnectError } from "@connectrpc/connect";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { grpcTransport } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { AccountIngestAPI } from "@mobilecoin-ts/wire/gen/ingest_pb";
import { AccountIngestPeerAPI } from "@mobilecoin-ts/wire/gen/ingest_peer_pb";
import { expect, test } from "vitest";
import { IngestClient } from "../client/ingest-client.ts";
import { startOverseer } from "../overseer/start-overseer.ts";
import { rotateKey } from "../procedures/rotate-key.ts";
import { TestCluster } from "../testing/test-cluster.ts";

const adminToken = "cluster-token";

/** Calls every method of a service without a token, and returns those that are not rejected for that reason. */
async function listOpenMethods(
  uri: ServiceUri,
  service: typeof AccountIngestAPI | typeof AccountIngestPeerAPI,
): Promise<string[]> {
  using transport = grpcTransport(uri);
  const open: string[] = [];
  for (const method of Object.values(service.method)) {
    const result = await transport
      .unary(method, undefined, undefined, undefined, {})
      .catch(ConnectError.from);
    if (!(result instanceof ConnectError && result.code === Code.Unauthenticated)) open.push(method.name);
  }
  return open;
}

test("without the token, both ports accept only calls that change nothing", async () => {
  await using cluster = await TestCluster.create();
  await using one = await cluster.start("one", { adminToken });
  const { clientUri, peerUri } = one.server;
  expect(await listOpenMethods(clientUri, AccountIngestAPI)).toEqual([
    "GetStatus",
    "GetMissedBlockRanges",
    "GetIngressKeyRecords",
  ]);
  expect(await listOpenMethods(peerUri, AccountIngestPeerAPI)).toEqual(["GetStatus"]);

  using stranger = new IngestClient(clientUri, { retrySeconds: 3_600 });
  await expect(stranger.retire()).rejects.toThrow("set MC_ADMIN_TOKEN");
});

test.each([
  [undefined, false],
  ["the-token-of-another-cluster", false],
  [adminToken, true],
])("a server with the token %s can copy the ingress key: %s", async (own, canCopy) => {
  await using cluster = await TestCluster.create();
  await using member = await cluster.start("member", { adminToken });
  await using other = await cluster.start("other", { adminToken: own });
  await member.client.activate();
  const copying = other.client.syncKeysFromRemote(member.server.peerUri.href);
  await (canCopy ? copying : expect(copying).rejects.toThrow("the admin token is missing or wrong"));
  expect(equalBytes(other.server.ingressPublicKey, member.server.ingressPublicKey)).toBe(canCopy);
});

test("a server that cannot unseal its key recovers it from a peer with the token", async () => {
  await using cluster = await TestCluster.create();
  const one = await cluster.start("one", { adminToken });
  await using two = await cluster.start("two", { adminToken });
  await one.client.setPeers([one.server.peerUri.href, two.server.peerUri.href]);
  await one.client.activate();
  const key = one.server.ingressPublicKey;
  await one[Symbol.asyncDispose]();
  await using updated = await cluster.start("one", { adminToken, enclave: cluster.site("new microcode") });
  expect(updated.server.ingressPublicKey).toEqual(key);
});

test("the operator port rejects a status call with a wrong token", async () => {
  await using cluster = await TestCluster.create();
  await using one = await cluster.start("one", { adminToken });
  using client = new IngestClient(one.server.clientUri, { adminToken: "another-token" });
  await expect(client.status()).rejects.toThrow("the admin token is missing or wrong");
});

test.each([
  ["require", adminToken],
  ["do not require", undefined],
])("an overseer with a token activates servers that %s it", async (_, required) => {
  await using cluster = await TestCluster.create();
  await using one = await cluster.start("one", { adminToken: required });
  await using two = await cluster.start("two", { adminToken: required });
  await one.client.setPeers([one.server.peerUri.href, two.server.peerUri.href]);
  await using overseer = await startOverseer({
    host: "127.0.0.1",
    port: 0,
    database: cluster.database,
    ingestClusterUris: [one.server.clientUri, two.server.clientUri],
    adminToken,
    intervalMs: 20,
  });
  const post = async (route: string, headers = {}) =>
    (await fetch(overseer.url + route, { method: "POST", headers })).status;
  expect([await post("enable"), await post("disable")]).toEqual([401, 401]);
  expect(await (await fetch(`${overseer.url}status`)).text()).toContain("disabled");

  expect(await post("enable", { authorization: `Bearer ${adminToken}` })).toBe(200);
  await expect.poll(() => one.server.isActive).toBe(true);
  expect(two.server.ingressPublicKey).toEqual(one.server.ingressPublicKey);
  expect((await two.client.status()).peers).toHaveLength(2);
});

test.each([undefined, "off"])(
  "an overseer with the token %s reports a server that requires one",
  async (own) => {
    await using cluster = await TestCluster.create();
    await using one = await cluster.start("one", { adminToken });
    await one.client.activate();
    await using overseer = await startOverseer({
      host: "127.0.0.1",
      port: 0,
      database: cluster.database,
      ingestClusterUris: [one.server.clientUri],
      adminToken: own,
      intervalMs: 20,
    });
    await fetch(`${overseer.url}enable`, { method: "POST" });
    await expect
      .poll(async () => (await fetch(`${overseer.url}metrics`)).text())
      .toMatch(/op="unresponsive_node_count"\} [1-9]/);
  },
);

test("a rotation without the token stops before it retires the key", async () => {
  await using cluster = await TestCluster.create();
  await using old = await cluster.start("old", { adminToken, pubkeyExpiryWindow: 2n });
  await using next = await cluster.start("next", { adminToken });
  await old.client.activate();
  const { database } = cluster;
  const rotate = (token?: string) =>
    rotateKey(
      {
        database,
        adminToken: token,
        print: () => {},
        timeoutMs: 30_000,
        signal: new AbortController().signal,
      },
      { oldUris: [old.server.clientUri], newUris: [next.server.clientUri] },
    );
  await expect(rotate()).rejects.toMatchObject({ code: "Unauthenticated" });
  expect(await old.client.ingressKeyRecords()).toHaveLength(1);

  const rotation = rotate(adminToken);
  await expect
    .poll(() => old.client.ingressKeyRecords())
    .toMatchObject([{ ingressPublicKey: { data: next.server.ingressPublicKey } }]);
  cluster.chain.addEmpty(5);
  await rotation;
});
