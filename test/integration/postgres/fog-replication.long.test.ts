/** Checks what Fog serves from a replicated database, with the settings in deploy/postgresql. */
import { readFileSync } from "node:fs";
import { evidenceVerifier, ownIdentity } from "@mobilecoin-ts/attestation";
import { connectFog } from "@mobilecoin-ts/fog/client";
import { PHONE_SDKS, StrictPhone } from "@mobilecoin-ts/fog/testing";
import { ALL_BLOCKS } from "@mobilecoin-ts/fog-shards";
import { startFogView, startViewRouter, startViewStore } from "@mobilecoin-ts/fog-view";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { grpcTransport, MetricsRegistry } from "@mobilecoin-ts/service";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { describe, expect, test } from "vitest";
import { FogUser } from "../../../packages/fog/ingest/src/testing/fog-user.ts";
import { TestCluster } from "../../../packages/fog/ingest/src/testing/test-cluster.ts";
import { TEST_AUTHORITY, testSite } from "../../../packages/fog/view/src/testing/test-site.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";

const VIEW = new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:0/");
const STORE = new ServiceUri("fogViewStore", "insecure-fog-view-store://127.0.0.1:0/");

/** Starts a primary with a writer, and with a reader whose role can only select. */
async function startDatabase(resources: AsyncDisposableStack, file: string) {
  const settings = readFileSync(new URL(`../../../deploy/postgresql/${file}`, import.meta.url), "utf8");
  const postgres = resources.use(temporaryPostgres(undefined, { settings: [settings, "fsync = off"] }));
  const localUrl = `${postgres.url}&options=-csynchronous_commit%3Dlocal`;
  const run = async (statement: string) => {
    await using session = await new PostgresServer(localUrl, {}).connect();
    return await session.query(statement);
  };
  await resources.use(RecoveryDatabase.onServer({ url: localUrl })).migrate();
  await run("CREATE ROLE reader LOGIN IN ROLE pg_read_all_data");
  const url = postgres.url.replace("postgres@", "reader@");
  const metrics = new MetricsRegistry();
  return {
    postgres,
    run,
    metrics,
    writer: resources.use(RecoveryDatabase.onServer({ url: postgres.url })),
    reader: resources.use(RecoveryDatabase.onServer({ url, metrics })),
    doctor: async () => (await mobilecoinHere(["doctor", url, "--timeout", "3"])).out,
    untilStalled: () => expect.poll(() => metrics.text()).toMatch(/replication_wait_seconds [1-9]/),
  };
}

/** Starts Fog view in one process or as a router with two partitioned stores, and returns its query function. */
async function startView(resources: AsyncDisposableStack, database: RecoveryDatabase, isSharded: boolean) {
  const site = resources.use(await testSite());
  const options = () => ({ ...site, database, pollIntervalMs: 100, metrics: new MetricsRegistry() });
  const startShard = async (startBlock: bigint, endBlock: bigint) => {
    const blocks = { startBlock, endBlock };
    const { uri } = resources.use(
      await startViewStore({ ...options(), listen: STORE, blocks, partitions: 2 }),
    );
    return `${uri}?sharding_strategy=${startBlock}-${endBlock}`;
  };
  const view = resources.use(
    isSharded
      ? await startViewRouter({
          ...options(),
          listen: VIEW,
          shardUris: [await startShard(0n, 3n), await startShard(3n, ALL_BLOCKS.endBlock)],
        })
      : await startFogView({ ...options(), listen: VIEW }),
  );
  const endpoint = {
    transport: resources.use(grpcTransport(view.uri, {})),
    responderId: view.responderId,
    verify: evidenceVerifier({
      identities: [ownIdentity(view.measurement!.mrEnclave)],
      root: (await TEST_AUTHORITY).root,
      time: () => new Date(),
    }),
  };
  return connectFog(endpoint, endpoint).queryView;
}

describe.skipIf(!hasPostgres())("a replicated recovery database", () => {
  test.each([false, true])(
    "phones receive each output once across failovers (shards: %s)",
    async (isSharded) => {
      await using resources = new AsyncDisposableStack();
      const { postgres, writer, reader, doctor, untilStalled } = await startDatabase(
        resources,
        "one-standby.conf",
      );
      const standby = postgres.startReplica({ slot: "db2" });
      const cluster = resources.use(await TestCluster.create(writer));
      const { chain } = cluster;
      let ingest = await cluster.start("ingest");
      resources.defer(() => ingest[Symbol.asyncDispose]());
      const key = (await ingest.client.activate()).ingressPubkey!.data;
      const user = new FogUser();
      const pay = async (value: bigint) => {
        chain.add(user.output(value, key, 2));
        await expect.poll(() => writer.lastScannedBlock(key)).toBe(chain.ledger.blockCount() - 1n);
      };
      const view = await startView(resources, reader, isSharded);
      const createPhones = () => PHONE_SDKS.map((sdk) => new StrictPhone(user.account, sdk));
      const expectReceived = async (phones: StrictPhone[], values: bigint[], queryView = view) => {
        for (const phone of phones) {
          await expect.poll(() => phone.syncView(queryView)).toBe(chain.ledger.blockCount());
          expect(phone.received).toEqual(values);
        }
      };
      const [phones, sleepingPhones] = [createPhones(), createPhones()];
      await pay(1n);
      await expectReceived([...phones, ...sleepingPhones], [1n]);
      const blockCount = chain.ledger.blockCount();
      await expect.poll(() => reader.reports()).toHaveLength(1);
      const reports = await reader.reports();

      // The standby misses the end of an invocation, its decommission, the next invocation and two reports.
      standby.stop();
      await pay(2n);
      await ingest[Symbol.asyncDispose]();
      ingest = await cluster.start("ingest");
      await pay(4n);
      const [served, findings] = await Promise.all([reader.reports(), doctor(), untilStalled()]);
      for (const phone of phones)
        expect([await phone.syncView(view), phone.received]).toEqual([blockCount, [1n]]);
      expect(served).toEqual(reports);
      expect(findings).toMatch(/^problem: .* replication slot "db2"/m);

      standby.promote();
      await pay(8n);
      await expectReceived([...phones, ...createPhones()], [1n, 2n, 4n, 8n]);
      const restarted = await startView(resources, reader, isSharded);
      await expectReceived([...sleepingPhones, ...createPhones()], [1n, 2n, 4n, 8n], restarted);
      await expect.poll(() => reader.reports()).not.toEqual(reports);

      // The primary does not know this replica, so view serves a record that it must later remove.
      const unknown = postgres.startLaggingReplica();
      await pay(16n);
      await expectReceived(createPhones(), [1n, 2n, 4n, 8n, 16n]);
      unknown.promote();
      await pay(32n);
      const stranger = new StrictPhone(new FogUser().account, "ios");
      await expect.poll(() => stranger.syncView(view)).toBe(chain.ledger.blockCount());
      await expectReceived([...phones, ...createPhones()], [1n, 2n, 4n, 8n, 16n, 32n]);
    },
  );

  test("withholds a commit whose synchronous wait was canceled, until one listed standby has it", async () => {
    await using resources = new AsyncDisposableStack();
    const { postgres, writer, reader, run, doctor, untilStalled } = await startDatabase(
      resources,
      "two-standbys.conf",
    );
    await run("SELECT pg_create_physical_replication_slot('db3', true)");
    postgres.startReplica({ slot: "unlisted" });
    const writing = writer.newIngressKey(new Uint8Array(32), 0n);
    const cancel = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
    await expect.poll(() => run(cancel)).toHaveLength(1);
    await writing;
    expect(await reader.ingressKeyRecords()).toHaveLength(1);
    const reading = reader.durable(new AbortController().signal).ingressKeyRecords();
    expect(await Promise.race([reading, untilStalled().then(() => "withheld")])).toBe("withheld");
    expect(await doctor()).toMatch(/^problem: .* synchronous standbys .* replication slot "db3"/m);
    postgres.startReplica({ slot: "db2" });
    expect(await reading).toHaveLength(1);
  });

  test("reports a standby without a slot, and a reader that is connected to a standby", async () => {
    await using resources = new AsyncDisposableStack();
    const { postgres, metrics, doctor } = await startDatabase(resources, "one-standby.conf");
    postgres.startReplica({ slot: "db2" });
    await expect.poll(doctor).toMatch(/^No problem found/);
    expect(await metrics.text()).toContain("fog_recovery_db_replication_unsafe 0");
    const { url } = postgres.startReplica();
    await expect.poll(() => metrics.text()).toMatch(/^fog_recovery_db_replication_unsafe 1/m);
    expect(await doctor()).toMatch(/^problem: .* has no replication slot/m);
    expect((await mobilecoinHere(["doctor", url])).out).toMatch(/^warning: .* this host is a standby/m);
    await using onStandby = RecoveryDatabase.onServer({ url });
    expect(await onStandby.reports()).toEqual([]);
  });
});
