/** A report server process whose recovery database goes silent or stops. */
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createClient } from "@connectrpc/connect";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health, HealthCheckResponse_ServingStatus as Status } from "@mobilecoin-ts/wire/gen/health_pb";
import { ReportAPI } from "@mobilecoin-ts/wire/gen/report_pb";
import { expect, test } from "vitest";
import { REPORT_CHAIN_FILE } from "../../../packages/devnet/src/fog/fog-info.ts";
import { loadOrCreateReportSigner } from "../../../packages/devnet/src/fog/report-signer-file.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { AlertObserver, doctorFindings, hasPromtool } from "../../testkit/monitoring/observer.ts";
import { startRelay } from "../../testkit/network/relay.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";

const PASSWORD = "hunter2";

test("Fog survives a silent connection and a stopped database, and both are reported", async ({ skip }) => {
  skip(!hasPostgres() || !hasPromtool(), "PostgreSQL or promtool is not installed");
  await using resources = new AsyncDisposableStack();
  const [databasePort = 0, clientPort = 0, adminPort = 0] = await freePorts(3);
  const postgres = resources.use(
    temporaryPostgres(undefined, { port: databasePort, settings: ["fsync = off"] }),
  );
  await resources.use(RecoveryDatabase.onServer({ url: postgres.url })).migrate();
  const relay = resources.use(await startRelay(databasePort));
  const keys = resources.use(mkdtempDisposableSync(join(tmpdir(), "report-keys-"))).path;
  await loadOrCreateReportSigner(keys);
  const uri = `insecure-fog://127.0.0.1:${clientPort}/`;
  const adminUri = `insecure-mca://127.0.0.1:${adminPort}/`;
  const server = resources.use(
    startMobilecoin([
      "fog-report-server",
      "--chain-id=local",
      `--client-listen-uri=${uri}`,
      `--admin-listen-uri=${adminUri}`,
      `--signing-chain=${join(keys, REPORT_CHAIN_FILE)}`,
      `--signing-key=${join(keys, "report-key.pem")}`,
      `--database-url=postgres://postgres:${PASSWORD}@127.0.0.1:${relay.port}/postgres`,
    ]),
  );
  await server.says(/Fog report server at/);
  const transport = resources.use(grpcTransport(new ServiceUri("fogReport", uri)));
  const getReports = () => createClient(ReportAPI, transport).getReports({});
  const health = async () => (await createClient(Health, transport).check({})).status;
  const metricsUrl = `http://127.0.0.1:${adminPort}/metrics`;
  const observer = new AlertObserver([{ job: "fog-report", url: metricsUrl }]);
  const databaseAlerts = async (minutes: number) =>
    (await observer.firingAfter(minutes)).filter((name) => name.startsWith("RecoveryDatabase"));
  const databaseFindings = async () =>
    (await doctorFindings(uri, adminUri, "--timeout", "60")).filter((finding) =>
      finding.includes("recovery database"),
    );
  await getReports();
  await expect.poll(() => fetch(metricsUrl)).toMatchObject({ ok: true });
  expect(await databaseAlerts(3)).toEqual([]);

  // The request that meets the silent connection still succeeds.
  relay.silence();
  await getReports();
  await server.says(/lost a connection to the recovery database/);
  expect(await databaseAlerts(3)).toEqual(["RecoveryDatabaseConnectionsAreLost"]);
  expect(await databaseFindings()).toEqual([expect.stringMatching(/^warning: .*went silent/)]);

  // The server notices the outage without receiving a request.
  postgres.stop();
  await server.says(/the recovery database is unreachable/);
  expect(await databaseAlerts(15)).toEqual(["RecoveryDatabaseIsUnreachable"]);
  expect(await databaseFindings()).toContainEqual(
    expect.stringMatching(/^problem: .*cannot reach the recovery database/),
  );
  expect(await health()).toBe(Status.NOT_SERVING);

  postgres.start();
  await expect.poll(health).toBe(Status.SERVING);
  await getReports();
  expect(await databaseAlerts(15)).toEqual([]);

  server.kill("SIGINT");
  const { status, out, err } = await server.ended;
  expect(status).toBe(0);
  expect(out + err).not.toContain(PASSWORD);
});
