import { writeFileSync } from "node:fs";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { encodeEvidence } from "@mobilecoin-ts/attestation";
import { encodeEd25519PrivateDer, encodePem } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { MemoryReports } from "@mobilecoin-ts/fog/testing";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { mobilecoinHere, startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { AlertObserver, hasPromtool } from "../../testkit/monitoring/observer.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";

const doctor = async (...words: string[]) => (await mobilecoinHere(["doctor", ...words])).out;

async function publishReport(url: string, reports: MemoryReports): Promise<void> {
  await using database = RecoveryDatabase.onServer({ url });
  await database.migrate();
  const ingressPublicKey = Point.BASE.encode();
  const report = await reports.reportOf(ingressPublicKey, 100n);
  await database.newIngressKey(ingressPublicKey, 0n);
  await database.publishReport({ ...report, ingressPublicKey, evidence: encodeEvidence(report.evidence!) });
}

test.skipIf(!hasPromtool() || !hasPostgres() || process.platform === "win32")(
  "a hung report server raises an alert, is named by doctor and serves again",
  async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "hung-report-server-"));
    using postgres = temporaryPostgres();
    const reports = await MemoryReports.create();
    await publishReport(postgres.url, reports);
    const [chain, key] = [join(directory.path, "chain.pem"), join(directory.path, "key.pem")];
    writeFileSync(chain, reports.signer.chain.map((der) => encodePem("CERTIFICATE", der)).join(""));
    writeFileSync(key, encodePem("PRIVATE KEY", encodeEd25519PrivateDer(reports.signer.privateKey)), {
      mode: 0o600,
    });
    const [port, adminPort] = await freePorts(2);
    const [uri, admin] = [`insecure-fog://127.0.0.1:${port}/`, `insecure-mca://127.0.0.1:${adminPort}/`];
    const command = [
      ...[
        "fog-report-server",
        "--chain-id",
        "local",
        "--client-listen-uri",
        uri,
        "--admin-listen-uri",
        admin,
      ],
      ...["--signing-chain", chain, "--signing-key", key, "--database-url", postgres.url],
    ];
    expect(await doctor(...command)).toMatch(/^No problem found\. Checked: .*database postgres@/);

    await using server = startMobilecoin(command);
    await server.says(/insecure-mca:/);
    const alerts = new AlertObserver([{ job: "fog-report", url: `http://127.0.0.1:${adminPort}/metrics` }]);
    const checkAll = () => doctor(uri, admin, postgres.url, "--timeout", "60");
    await expect.poll(checkAll, { interval: 500 }).toMatch(/^No problem found\./);

    server.kill("SIGSTOP");
    const [firing, diagnosis] = await Promise.all([alerts.firingAfter(5), doctor(uri, "--timeout", "1")]);
    expect(firing).toEqual(["ServerIsDown"]);
    expect(diagnosis).toContain(`problem: ${uri}: the server is not responding: no response within 1 s`);

    server.kill("SIGCONT");
    await expect.poll(checkAll, { interval: 500 }).toMatch(/^No problem found\./);
    expect(await alerts.firingAfter(1)).not.toContain("ServerIsDown");

    // A blocked query hangs only the reports, and the health check still passes.
    await using session = await new PostgresServer(postgres.url, { idleInTransactionMs: 0 }).connect();
    await session.transaction(async (queries) => {
      await queries.query("LOCK TABLE reports");
      await expect
        .poll(() => doctor(uri, "--timeout", "1"))
        .toContain("the server is running but returned no reports");
    });
    await expect.poll(checkAll, { interval: 500 }).toMatch(/^No problem found/);
  },
);
