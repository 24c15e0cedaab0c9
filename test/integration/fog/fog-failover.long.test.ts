import { balancesOf, FogAccount } from "@mobilecoin-ts/fog/client";
import { StrictPhone } from "@mobilecoin-ts/fog/testing";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { MetricsRegistry, silentLogger, startAdminServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { expect, test } from "vitest";
import { StateFile } from "../../../packages/fog/ingest/src/server/state-file.ts";
import { FogUser } from "../../../packages/fog/ingest/src/testing/fog-user.ts";
import { makePeers, TestCluster } from "../../../packages/fog/ingest/src/testing/test-cluster.ts";
import { AlertObserver, doctorFindings, hasPromtool } from "../../testkit/monitoring/observer.ts";
import { startFogServers } from "../../testkit/network/fog-servers.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";

const VERSION = 2;

test("wallets miss no payment when PostgreSQL fails over to a lagging replica", async ({ skip }) => {
  skip(!hasPostgres() || !hasPromtool(), "PostgreSQL or promtool is not installed");
  await using resources = new AsyncDisposableStack();
  const postgres = resources.use(temporaryPostgres(undefined, { settings: ["fsync = off"] }));
  const database = resources.use(RecoveryDatabase.onServer({ url: postgres.url }));
  await database.migrate();
  const cluster = resources.use(await TestCluster.create(database));
  const { chain } = cluster;
  const servers = await startFogServers(resources, database, chain.ledger);
  await servers.waitUntilReady();
  const { queryView, fogLedger } = resources.use(servers.connect());
  const user = new FogUser();
  const problems: Error[] = [];
  const openWallet = () =>
    new FogAccount({
      account: user.account,
      queryView,
      ledger: fogLedger,
      onProblem: (error) => problems.push(error),
    });

  const metrics = new MetricsRegistry();
  let ingest = await cluster.start("ingest", { metrics });
  resources.defer(() => ingest[Symbol.asyncDispose]());
  const admin = await startAdminServer(new ServiceUri("admin", "insecure-mca://127.0.0.1:0/"), {
    name: "Fog Ingest",
    id: "ingest",
    config: () => ({}),
    metrics,
    logger: silentLogger,
  });
  resources.defer(() => admin.close());
  const observer = new AlertObserver([
    { job: "fog-ingest", url: `http://127.0.0.1:${admin.uri.port}/metrics` },
  ]);
  const restartIngest = async (whileStopped = () => {}) => {
    await ingest[Symbol.asyncDispose]();
    whileStopped();
    ingest = await cluster.start("ingest");
  };
  const beforeKey = postgres.startLaggingReplica();
  const key = (await ingest.client.activate()).ingressPubkey!.data;

  // This wallet syncs before every failover, so it has seen the records and event ids that are then lost.
  const wallet = openWallet();
  let total = 0n;
  /** Waits for the latest block, and checks the balance of the existing wallet and of a new one. */
  const checkWallets = async () => {
    const blockCount = chain.ledger.blockCount();
    await expect.poll(() => database.lastScannedBlock(key)).toBe(blockCount - 1n);
    for (const account of [wallet, openWallet()]) {
      await expect.poll(async () => (await account.sync()).blockCount).toBe(blockCount);
      expect(balancesOf(await account.sync()).get(0n)).toBe(total);
    }
  };
  const pay = async (value: bigint) => {
    chain.add(user.output(value, key, VERSION));
    total += value;
    await checkWallets();
    const phone = new StrictPhone(user.account, "android");
    expect((await phone.sync({ queryView, fogLedger })).balance).toBe(total);
  };

  // The replica lacks the end of the current invocation. Ingest rescans it without waiting for a new block.
  await pay(1n);
  const withinInvocation = postgres.startLaggingReplica();
  await pay(2n);
  await pay(4n);
  expect(await observer.firingAfter(3)).not.toContain("RecoveryDatabaseLostBlocks");
  withinInvocation.promote();
  await checkWallets();
  await pay(8n);
  expect(await metrics.text()).toContain('fog_ingest{op="blocks_lost_count"} 2');
  expect(await observer.firingAfter(3)).toContain("RecoveryDatabaseLostBlocks");
  expect(await doctorFindings(admin.uri.href, "--timeout", "60")).toContainEqual(
    expect.stringMatching(/recovery database lost 2 blocks/),
  );

  // The replica lacks an entire invocation and its events, and a new block arrives during the failover.
  const beforeInvocation = postgres.startLaggingReplica();
  await restartIngest();
  await pay(16n);
  beforeInvocation.promote();
  await pay(32n);

  // Ingest is stopped during the failover, so its state file is ahead of the database.
  const beforeRestart = postgres.startLaggingReplica();
  await pay(64n);
  await restartIngest(() => beforeRestart.promote());
  await pay(128n);

  // The replica lacks even the ingress key, and only a backup server's state file remembers where the key starts.
  const status = await database.ingressKeyStatus(key);
  {
    await using backup = await cluster.start("backup");
    await makePeers(ingest, backup);
    await backup.client.syncKeysFromRemote(ingest.server.peerUri.href);
    await expect
      .poll(() => new StateFile(cluster.stateFile("backup")).readOrPutAside(silentLogger)?.ingressKeys)
      .toMatchObject([status]);
  }
  await ingest[Symbol.asyncDispose]();
  beforeKey.promote();
  ingest = await cluster.start("backup");
  await makePeers(ingest);
  await ingest.client.activate();
  await pay(256n);
  expect(await database.reports()).toMatchObject([{ ingressPublicKey: key }]);
  expect(problems).toEqual([]);
});
