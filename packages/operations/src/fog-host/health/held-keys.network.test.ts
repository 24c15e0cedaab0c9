import { hexToBytes } from "@mobilecoin-ts/crypto";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { silentLogger, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { expect, test } from "vitest";
import { HostRegistry } from "../keys/host-registry.ts";
import { formatReport } from "./health-report.ts";
import { watchHeldKeys } from "./held-keys.ts";
import { OtherHosts } from "./other-hosts.ts";

const KEY = "01".repeat(32);
const REPORT = {
  fogReportId: "",
  ingressPublicKey: hexToBytes(KEY),
  evidence: new Uint8Array(0),
  publicKeyExpiry: 100n,
};
const WORKING = formatReport({ impairment: "none", serving: true });

/** Starts a server that responds with a host's metrics. */
function serveMetrics(metrics: string) {
  return startServer({
    listen: ServiceUri.fromResponderId("admin", "127.0.0.1:0", false),
    routes: (router) => router.rpc(AdminAPI.method.getPrometheusMetrics, () => ({ metrics })),
  });
}

test("a host withholds a key that a working host no longer lists, but only while the database is unreachable", async () => {
  await using own = await serveMetrics(`${WORKING}fog_ingest_key_held{ingress_key="${KEY}",server="a"} 1\n`);
  await using other = await serveMetrics(WORKING);
  const adminAddress = `127.0.0.1:${own.port}`;
  await using recovery = await RecoveryDatabase.embedded();
  const registry = new HostRegistry(recovery, "a token that both hosts share");
  await registry.write(`127.0.0.1:${other.port}`, { files: {}, servers: [] });

  const database = { isReachable: true };
  const others = new OtherHosts(registry, adminAddress);
  await using keys = watchHeldKeys({ adminAddress, others, database, logger: silentLogger });
  const canServe = () => keys.canServe(REPORT, 10n);
  expect(await canServe()).toBe(true);

  database.isReachable = false;
  await expect.poll(canServe, { timeout: 30_000 }).toBe(false);

  database.isReachable = true;
  await expect.poll(canServe, { timeout: 30_000 }).toBe(true);
});
