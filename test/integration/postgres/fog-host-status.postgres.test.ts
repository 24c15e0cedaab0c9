/** Runs a Fog host with two token secrets, through frozen enclaves, failing WAL archiving and a database outage. */
import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { createClient } from "@connectrpc/connect";
import { formatNetwork, parseNetwork } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { ReportAPI } from "@mobilecoin-ts/wire/gen/report_pb";
import { expect, test } from "vitest";
import { TestChain } from "../../../packages/fog/ingest/src/testing/test-chain.ts";
import { serveNode } from "../../../packages/node/ledger-sync/src/testing/node-server.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { prepareSite } from "../../../packages/operations/src/fog-host/testing/site-fixture.ts";
import { mobilecoinHere, startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { serveLedgerArchive } from "../../testkit/ledger/serve-archive.ts";
import {
  hasPostgres,
  postgresProgram,
  temporaryPostgres,
} from "../../testkit/postgres/temporary-postgres.ts";
import { listProcessTree } from "../../testkit/runs/process-tree.ts";

const OLD = "a1".repeat(32);
const NEW = "b2".repeat(32);
const UNKNOWN = "c3".repeat(32);
const DURING_OUTAGE =
  /Users can be paid +yes.*last report\nUsers can sync +no: users still see their balances/;

/** Returns the process ids of the host that runs in a directory, of one of its parts, and of that part's enclave. */
function findProcesses(directory: string, part: string) {
  const findChild = (pid: number, pattern: string) =>
    Number(execFileSync("pgrep", ["--parent", `${pid}`, "--full", pattern], { encoding: "utf8" }));
  const host = findChild(process.pid, `fog run --dir ${directory}`);
  const owner = findChild(host, `fog part ${part}`);
  return { host, owner, enclave: findChild(owner, "[0-9a-f]{64}") };
}

test.skipIf(!hasPostgres())("a host accepts two secrets, and reports each failure", async () => {
  const [port = 0, listen, admin, peer] = await freePorts(4);
  using postgres = temporaryPostgres(undefined, { port, settings: ["fsync = off", "archive_mode = on"] });
  const { parent, options, files } = await prepareSite();
  await using chain = new TestChain(join(parent, "chain"));
  chain.addEmpty(2);
  const blocks = [0n, 1n, 2n].map((index) => chain.ledger.blockData(index));
  await using node = await serveNode(blocks, { responderId: "node:8443", publicKey: new Uint8Array(32) });
  await using archive = await serveLedgerArchive(() => chain.ledger);
  const network = parseNetwork(readFileSync(options.network, "utf8"));
  const consensus = [`insecure-mc://127.0.0.1:${node.port}/`];
  const archives = [`http://${archive.address}/`];
  writeFileSync(options.network, formatNetwork({ ...network, consensus, archives }));

  const secretFile = join(parent, "secrets");
  const init = (...secrets: string[]) => {
    writeFileSync(secretFile, secrets.join("\r\n"));
    return mobilecoinHere([
      ...["fog", "init", "--dir", options.dir, "--client-secret-file", secretFile],
      ...["--network", options.network, "--development-root", options.developmentRoot],
      ...["--url", `insecure-fog://localhost:${listen}`, "--database", postgres.url],
      ...["--admin", `127.0.0.1:${admin}`, "--peer-address", `127.0.0.1:${peer}`],
    ]);
  };
  expect(await init(OLD, NEW)).toMatchObject({ status: 0 });
  expect(await init(NEW, OLD)).toMatchObject({ status: 0 });
  expect(await init(NEW)).toMatchObject({ status: 2, err: expect.stringContaining("init never changes") });
  expect(readFileSync(files.clientSecret, "utf8")).toBe(`${OLD}\n${NEW}\n`);

  const second = join(parent, "second");
  const address = "127.0.0.1:1";
  const words = ["--database", postgres.url, "--token-file", files.token, "--peer-address", address];
  expect(await mobilecoinHere(["fog", "join", "--dir", second, ...words])).toMatchObject({ status: 0 });
  expect(readFileSync(join(second, "client-secret"))).toEqual(readFileSync(files.clientSecret));
  expect(await mobilecoinHere(["fog", "remove-host", address, "--dir", options.dir])).toMatchObject({
    status: 0,
  });

  await using _host = startMobilecoin(["fog", "run", "--dir", options.dir]);
  const readStatus = () => mobilecoinHere(["fog", "status", "--dir", options.dir]);
  const waitForStatus = (status: number) =>
    expect.poll(readStatus, { interval: 1_000 }).toMatchObject({ status });
  await waitForStatus(0);
  expect((await readStatus()).out).toMatch(/^note: the root key .* no backup has it.*No problem found/ms);
  const readMetrics = async () => (await fetch(`http://127.0.0.1:${admin}/metrics`)).text();
  expect(await readMetrics()).toMatch(/^fog_root_key_on_host\S* 1$/m);
  rmSync(files.rootKey);
  expect(await readMetrics()).toMatch(/^fog_root_key_on_host\S* 0$/m);
  expect((await readStatus()).out).not.toContain("root key");

  const backUp = (name: string) =>
    mobilecoinHere(["fog", "backup-host", join(parent, name), "--dir", options.dir]);
  expect(await backUp("intact.tar")).toMatchObject({ status: 0 });
  const sealRoot = readFileSync(files.sealRoot);
  for (const lose of [rmSync, (file: string) => writeFileSync(file, new Uint8Array(32))]) {
    lose(files.sealRoot);
    await waitForStatus(3);
    expect((await readStatus()).out).toContain("cannot read its ingress keys after a restart");
    expect((await backUp(`${randomUUID()}.tar`)).err).toMatch(/cannot restore this host's ingress keys/);
    writeFileSync(files.sealRoot, sealRoot);
    await waitForStatus(0);
  }

  // The running host keeps its secrets, so the file now selects only the tokens that the status sends.
  for (const [secrets, answer] of [
    [[UNKNOWN], "no"],
    [[NEW], "yes"],
    [[UNKNOWN, OLD], "yes"],
    [[OLD, UNKNOWN], "yes"],
  ] as const) {
    writeFileSync(files.clientSecret, secrets.join("\n"));
    const { status, out } = await readStatus();
    expect(out).toMatch(new RegExp(`Users can sync +${answer}`));
    expect(status).toBe(answer === "yes" ? 0 : 3);
  }

  const archiveWith = (command: string) =>
    execFileSync(postgresProgram("psql"), [postgres.url], {
      input: `ALTER SYSTEM SET archive_command = '${command}'; SELECT pg_reload_conf(); SELECT pg_switch_wal();`,
    });
  archiveWith("false");
  await waitForStatus(3);
  const { out } = await readStatus();
  expect(out.match(/^problem: .*/gm)).toEqual([
    expect.stringContaining("database: WAL archiving is failing"),
  ]);
  expect(out).toMatch(/Users can be paid +yes.*Users can sync +yes/s);
  expect((await fetch(`http://127.0.0.1:${listen}/health`)).status).toBe(200);
  archiveWith("true");
  await waitForStatus(0);

  const request = async (path: string, method = "GET") =>
    (await fetch(`http://127.0.0.1:${listen}${path}`, { method })).status;
  await expect.poll(() => request("/health/users")).toBe(200);
  expect(await request("/health/users", "HEAD")).toBe(200);

  for (const part of process.platform === "linux" ? ["view", "ledger", "ingest"] : []) {
    const { enclave } = findProcesses(options.dir, part);
    process.kill(enclave, "SIGSTOP");
    try {
      await expect.poll(() => request("/health"), { interval: 500 }).toBe(503);
      const { out } = await readStatus();
      expect(out).toContain(`the ${part} part is not ready: its enclave does not respond`);
      expect(out).not.toContain("waiting for: ingest");
    } finally {
      process.kill(enclave, "SIGCONT");
    }
    await expect.poll(() => request("/health")).toBe(200);
  }
  if (process.platform === "linux") {
    // The time for which a host is suspended together with its enclave does not count as silence.
    const { enclave, owner, host } = findProcesses(options.dir, "ledger");
    for (const pid of [host, owner, enclave]) process.kill(pid, "SIGSTOP");
    await setTimeout(8_000);
    for (const pid of [owner, host]) process.kill(pid, "SIGCONT");
    const status = await request("/health").finally(() => process.kill(enclave, "SIGCONT"));
    expect(status).toBe(200);
  }
  expect(await readMetrics()).not.toMatch(/^fog_part_restarts\S* [1-9]/m);

  using transport = grpcTransport(new ServiceUri("fogReport", `insecure-fog://127.0.0.1:${listen}`));
  const fetchReports = async () => (await createClient(ReportAPI, transport).getReports({})).reports;
  const reports = await fetchReports();
  expect(reports).toHaveLength(1);
  // The frozen enclaves may have hidden the key from the report part for a moment.
  await waitForStatus(0);

  const postmaster = Number.parseInt(
    readFileSync(join(postgres.socketDirectory, "data/postmaster.pid"), "utf8"),
    10,
  );
  process.kill(postmaster, "SIGSTOP");
  const frozen = listProcessTree(postmaster);
  try {
    for (const pid of frozen) process.kill(pid, "SIGSTOP");
    expect(await fetchReports()).toEqual(reports);
    await expect.poll(async () => (await readStatus()).out, { timeout: 120_000 }).toMatch(DURING_OUTAGE);
    expect(await fetchReports()).toEqual(reports);
  } finally {
    for (const pid of frozen.reverse()) process.kill(pid, "SIGCONT");
  }

  postgres.stop();
  expect(await fetchReports()).toEqual(reports);
  await expect.poll(() => request("/health/users"), { interval: 1_000, timeout: 120_000 }).toBe(503);
  expect(await request("/health")).toBe(200);
  expect(await readStatus()).toMatchObject({ status: 3, out: expect.stringMatching(DURING_OUTAGE) });
  expect(await readMetrics()).toMatch(/^fog_recovery_db_reachable\S*part="report"\S* 0$/m);

  // A restarted ingest part cannot open its keys without the database.
  if (process.platform === "linux") {
    process.kill(findProcesses(options.dir, "ingest").owner, "SIGKILL");
    await expect.poll(() => fetchReports().catch(String)).toContain("Database Error");
    expect((await readStatus()).out).toMatch(/Users can be paid +no/);
  }
  postgres.start();
  await expect.poll(() => request("/health/users"), { interval: 1_000 }).toBe(200);
});
