import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { createServer, type Server as HttpServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Code, ConnectError } from "@connectrpc/connect";
import { Point } from "@mobilecoin-ts/curve";
import { createDevelopmentReportSigner } from "@mobilecoin-ts/fog";
import { MemoryReports } from "@mobilecoin-ts/fog/testing";
import { mainnet, type Network } from "@mobilecoin-ts/sdk";
import { healthRoutes, type ServerOptions, silentLogger, startServer } from "@mobilecoin-ts/service";
import { selfSigned } from "@mobilecoin-ts/service/testing";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { IngestControllerMode } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { AccountIngestAPI } from "@mobilecoin-ts/wire/gen/ingest_pb";
import { ReportAPI } from "@mobilecoin-ts/wire/gen/report_pb";
import { afterEach, describe, expect, test } from "vitest";
import { checkAddresses } from "./check-addresses.ts";
import { checkServers } from "./check-servers.ts";
import { Findings } from "./findings.ts";

let resources = new AsyncDisposableStack();
afterEach(async () => {
  await resources.disposeAsync();
  resources = new AsyncDisposableStack();
});

async function doctor(...addresses: string[]): Promise<string[]> {
  const findings = new Findings();
  await checkAddresses(findings, addresses, { timeout: 60 });
  return findings.all.map(({ kind, what }) => `${kind}: ${what}`);
}

/** Starts a gRPC server and returns its address. */
async function serve(routes: ServerOptions["routes"], uri = "insecure-fog://127.0.0.1:0/"): Promise<string> {
  const server = await startServer({
    listen: new ServiceUri("fogReport", uri),
    logger: silentLogger,
    routes,
  });
  resources.defer(() => server.close({ graceMs: 0 }));
  return `127.0.0.1:${server.port}`;
}

/** Starts an HTTP server that returns a fixed status and body for each path, and returns its URL. */
async function servePages(
  pages: Readonly<Record<string, readonly [number, string | object]>>,
): Promise<string> {
  const server: HttpServer = resources.use(
    createServer(({ url = "" }, response) => {
      const [status, body] = pages[url] ?? [404, ""];
      response.writeHead(status).end(typeof body === "string" ? body : JSON.stringify(body));
    }),
  );
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const serveMetrics = (...lines: string[]) => servePages({ "/metrics": [200, `${lines.join("\n")}\n`] });

describe("a report server", () => {
  async function validReports(now?: Date): Promise<MemoryReports> {
    const reports = await MemoryReports.create(now);
    reports.reports = [await reports.reportOf(Point.BASE.encode(), 10n)];
    return reports;
  }
  const uriOf = async ({ routes }: Pick<ServerOptions, "routes">) => `insecure-fog://${await serve(routes)}`;

  test("passes until the network reaches its report's expiry", async () => {
    const uri = await uriOf(await validReports());
    const ledgerAt = (count: number) => serveMetrics(`ledger_db_gauge{op="num_blocks"} ${count}`);
    expect(await doctor(uri, await ledgerAt(9))).toEqual([]);
    expect(await doctor(uri, await ledgerAt(10))).toEqual([
      expect.stringMatching(/^problem: .* expired at block 10/),
    ]);
  });

  test("is compared with the network's Fog authority, or else doctor says that it was not", async () => {
    const reports = await validReports();
    const uri = await uriOf(reports);
    const network = {
      ...mainnet,
      fog: (await MemoryReports.create()).fogAt("fog://fog.example"),
    };
    async function check(address: string, network?: Network): Promise<Findings> {
      const findings = new Findings();
      await checkServers(findings, [new ServiceUri("fogReport", address)], { network, timeoutMs: 60_000 });
      return findings;
    }
    expect((await check(`${uri}/?responder-id=fog.example:443`, network)).all).toMatchObject([
      { kind: "problem", what: expect.stringContaining("is not the Fog authority") },
    ]);
    expect((await check(uri, network)).all[0]).toMatchObject({
      kind: "warning",
      what: expect.stringContaining("were not checked"),
    });
    expect((await check(uri)).skipped.join()).toMatch(/Fog authority.*report expiry/);
  });

  test("fails without a report", async () => {
    expect(await doctor(await uriOf(await MemoryReports.create()))).toEqual([
      expect.stringMatching(/^problem: the server has no report/),
    ]);
  });

  test("fails with an invalid signature", async () => {
    const reports = await validReports();
    Object.assign(reports.signer, {
      privateKey: (await createDevelopmentReportSigner(new Date())).privateKey,
    });
    expect(await doctor(await uriOf(reports))).toEqual(["problem: the reports' signature is invalid"]);
  });

  test("fails with expired evidence", async () => {
    const reports = await validReports(new Date("2021-01-01"));
    expect(await doctor(await uriOf(reports))).toEqual([
      expect.stringMatching(/^problem: .* valid only until 2021-01-30.* the server must renew its evidence/),
    ]);
  });

  test("fails without its database", async () => {
    const getReports = () => Promise.reject(new ConnectError("Database Error", Code.Internal));
    expect(
      await doctor(await uriOf({ routes: (router) => router.service(ReportAPI, { getReports }) })),
    ).toEqual(["problem: the server cannot read the reports from the recovery database"]);
  });
});

test("warns if all ingest servers are idle", async () => {
  const ingest = async (mode: IngestControllerMode) =>
    `insecure-fog-ingest://${await serve((router) => router.service(AccountIngestAPI, { getStatus: () => ({ mode }) }))}`;
  const idle = await ingest(IngestControllerMode.Idle);
  const active = await ingest(IngestControllerMode.Active);
  expect(await doctor(idle, active)).toEqual([]);
  expect(await doctor(active, await ingest(IngestControllerMode.Active))).toEqual([
    expect.stringMatching(/^warning: several ingest servers are active/),
  ]);
  expect(await doctor(idle)).toEqual([expect.stringMatching(/^warning: none of the given ingest servers/)]);
});

test("checks which ingest servers hold each published key", async () => {
  const { Active, Idle } = IngestControllerMode;
  const ingest = async (mode: IngestControllerMode, key: number) => {
    const records = [
      { ingressPublicKey: { data: Uint8Array.of(1) }, retired: true, pubkeyExpiry: 9n, lastScannedBlock: 8n },
      { ingressPublicKey: { data: Uint8Array.of(2) }, retired: true, pubkeyExpiry: 5n, lastScannedBlock: 5n },
    ];
    const service = {
      getStatus: () => ({ mode, ingressPubkey: { data: Uint8Array.of(key) } }),
      getIngressKeyRecords: () => ({ records }),
    };
    return `insecure-fog-ingest://${await serve((router) => router.service(AccountIngestAPI, service))}`;
  };
  const [active, backup, other] = await Promise.all([ingest(Active, 1), ingest(Idle, 1), ingest(Idle, 2)]);
  expect(await doctor(active, backup)).toEqual([]);
  expect(await doctor(active, other)).toEqual([
    expect.stringMatching(/^problem: the server does not hold a published/),
    expect.stringMatching(/^warning: only one of the given/),
  ]);
  expect(await doctor(other)).toContainEqual(expect.stringMatching(/^problem: none .* holds this/));
  expect(await doctor(backup, await ingest(Active, 2))).toContainEqual(
    expect.stringMatching(/is scanning with/),
  );
});

describe("TLS", () => {
  async function serveTls(): Promise<{ address: string; chain: string }> {
    const { path } = resources.use(mkdtempDisposableSync(join(tmpdir(), "doctor-")));
    const [chain, key] = [join(path, "chain.pem"), join(path, "key.pem")];
    const files = selfSigned("fog.example");
    writeFileSync(chain, files.cert);
    writeFileSync(key, files.key);
    return {
      address: await serve(healthRoutes, `fog://127.0.0.1:0/?tls-chain=${chain}&tls-key=${key}`),
      chain,
    };
  }

  test("distinguishes an untrusted certificate from one for another name", async () => {
    const { address, chain } = await serveTls();
    expect(await doctor(`watcher://${address}/?ca-bundle=${chain}&tls-hostname=fog.example`)).toEqual([]);
    const untrusted = expect.stringMatching(
      /^problem: the TLS certificate is not trusted .* CN=fog.example$/,
    );
    expect(await doctor(`watcher://${address}/`, `https://${address}/`)).toEqual([untrusted, untrusted]);
    expect(await doctor(`watcher://${address}/?ca-bundle=${chain}`)).toEqual([
      "problem: the TLS certificate is for DNS:fog.example, not for 127.0.0.1",
    ]);
  });

  test.each(["insecure-watcher", "http"])("reports %s:// on a TLS port", async (scheme) => {
    expect(await doctor(`${scheme}://${(await serveTls()).address}/`)).toEqual([
      "problem: the server requires TLS, but the URI specifies plaintext",
    ]);
  });

  test.each(["watcher", "https"])("reports %s:// on a plaintext port", async (scheme) => {
    expect(await doctor(`${scheme}://${await serve(healthRoutes)}/`)).toEqual([
      "problem: the URI requires TLS, but the server does not respond with TLS",
    ]);
  });
});

describe("a wallet service", () => {
  const active = () =>
    servePages({ "/health": [200, ""], "/ready": [200, { is_ready: true, state: "synced" }] });
  function waiting(state: string): Promise<string> {
    const page = [503, { is_ready: false, state }] as const;
    return servePages({ "/health": page, "/ready": page });
  }

  test("may be a standby if another one is active", async () => {
    const standby = await waiting("standby");
    const warning = expect.stringMatching(/^warning: the wallet service is a standby/);
    expect(await doctor(`${await active()}/wallet/v2`, standby)).toEqual([warning]);
    expect(await doctor(standby)).toEqual([warning, "problem: none of the given wallet services is active"]);
  });

  test("fails if its database has lost writes", async () => {
    expect(await doctor(await waiting("writes_lost"))).toEqual([
      expect.stringMatching(/^problem: .*lost writes/),
    ]);
  });

  test("fails without its database", async () => {
    expect(await doctor(await waiting("database_unreachable"))).toEqual([
      expect.stringMatching(/^problem: the wallet service cannot reach its database/),
    ]);
  });

  test("fails with its own reason if it is unhealthy", async () => {
    const url = await servePages({
      "/health": [503, { cause: "noQuorum", reason: "too few peers" }],
      "/ready": [200, { is_ready: true, state: "synced" }],
      "/metrics": [200, 'ledger_sync_stalled{cause="noQuorum"} 1\n'],
    });
    expect(await doctor(url)).toEqual(["problem: ledger sync is stalled: too few peers"]);
  });
});

test.each<[string[], RegExp]>([
  [
    ["consensus_forked 1", 'consensus_peer_block_conflict{peer="b:1"} 1'],
    /^problem: the chain has forked.* b:1/,
  ],
  [["consensus_forked 0", 'consensus_peer_block_conflict{peer="b:1"} 1'], /^warning: .* another chain: b:1/],
  [['consensus_stalled{cause="storedVotes"} 1'], /^problem: consensus is stalled: .* stored votes/],
  [["fog_recovery_db_reachable 0"], /^problem: the server cannot reach the recovery database$/],
  [["fog_recovery_db_replication_unsafe 1"], /^warning: .* replication is unsafe/],
  [["fog_recovery_db_replication_wait_seconds 30"], /^problem: .* standby for 30 s/],
  [
    ["fog_recovery_db_replication_wait_seconds 30", 'fog_recovery_db_slot_wait_seconds{slot="db_3"} 30'],
    /^problem: .* standby for 30 s, and replication slot "db_3" is behind/,
  ],
  [["fog_recovery_db_connections_lost 2"], /^warning: 2 connections to the recovery database/],
  [['fog_ingest{op="blocks_lost_count"} 3'], /^warning: the recovery database lost 3 blocks/],
  [['fog_view_gauge{op="loading_has_stopped"} 1'], /^problem: the store has stopped loading/],
  [
    ['fog_ledger_gauge{op="output_map_entries"} 80', 'fog_ledger_gauge{op="output_map_capacity"} 100'],
    /^warning: the output map is nearly full: it holds 80 of 100 outputs$/,
  ],
  [
    [
      'fog_ledger_gauge{op="loading_has_stopped"} 0',
      'fog_ledger_gauge{op="output_map_entries"} 99',
      'fog_ledger_gauge{op="output_map_capacity"} 100',
      'fog_ledger_gauge{op="output_loading_has_stopped"} 1',
    ],
    /^problem: the server has stopped loading outputs/,
  ],
  [["process_open_fds 230", "process_max_fds 256"], /^problem: .* file descriptors: 230 .* 256$/],
  [
    ['disk_available_bytes{path="/l"} 0', 'disk_size_bytes{path="/l"} 1e9'],
    /^problem: the disk that holds \/l has 0 MB/,
  ],
  [
    [
      'consensus_scp_gauge{op="has_quorum"} 0',
      'consensus_peer_reachable{peer="a:1"} 0',
      'consensus_peer_reachable{peer="b:1"} 1',
    ],
    /^problem: the node has no quorum: it cannot reach a:1$/,
  ],
  [
    [
      'consensus_scp_gauge{op="has_quorum"} 0',
      'consensus_peer_reachable{peer="a:1"} 0',
      'consensus_peer_handshake_rejected{peer="a:1"} 1',
    ],
    /^problem: the node has no quorum: the attested handshake with a:1 was rejected$/,
  ],
  [
    ['consensus_stalled{cause="pendingValues"} 1', 'consensus_stalled_on_peer{peer="c:1"} 1'],
    /^problem: consensus is stalled: .* no vote from c:1$/,
  ],
  [
    ['consensus_stalled{cause="peersAhead"} 1', 'consensus_stalled_on_peer{peer="b:1"} 1'],
    /^problem: consensus is stalled: the node is behind b:1 and cannot catch up$/,
  ],
  [
    ['ledger_sync_stalled{cause="noQuorum"} 1', 'ledger_sync_peer_up{peer="a:1"} 0'],
    /^problem: ledger sync is stalled: too few peers respond to form a quorum; no response from a:1$/,
  ],
  [
    ['ledger_sync_stalled{cause="noQuorum"} 0', 'ledger_sync_peer_up{peer="a:1"} 0'],
    /^warning: .* from a:1$/,
  ],
])("diagnoses the metrics %j", async (lines, finding) => {
  expect(await doctor(await serveMetrics(...lines))).toEqual([expect.stringMatching(finding)]);
});

test("finds a published key that no server holds from their metrics", async () => {
  const serveHolder = (first: number, second: number) =>
    serveMetrics(
      `fog_ingest_key_held{ingress_key="01"} ${first}`,
      `fog_ingest_key_held{ingress_key="02"} ${second}`,
    );
  const [old, current] = [await serveHolder(1, 0), await serveHolder(0, 1)];
  expect(await doctor(old, current)).toEqual([]);
  expect(await doctor(old, current, await serveHolder(0, 0))).toEqual([
    expect.stringMatching(/^problem: the server does not hold a published/),
  ]);
  expect(await doctor(current)).toEqual([
    expect.stringMatching(/^problem: none of the given ingest servers holds/),
  ]);
});

test("lists failover as not checked unless it is given a backup", async () => {
  const serveIngest = (reason: string, value: number) =>
    serveMetrics(
      'fog_ingest_key_held{ingress_key="01"} 1',
      `fog_ingest_can_take_over{ingress_key="01",reason="${reason}"} ${value}`,
    );
  const listSkipped = async (...addresses: string[]) => {
    const findings = new Findings();
    await checkAddresses(findings, addresses, { timeout: 60 });
    return findings.skipped.join();
  };
  const active = await serveIngest("active", 0);
  expect(await listSkipped(active)).toContain("whether a backup could take over ingress key 01");
  expect(await listSkipped(active, await serveIngest("none", 1))).not.toContain("backup");
});

test("reports an expired certificate from a server's metrics", async () => {
  const expiry = (kind: string) =>
    `certificate_expiry_timestamp_seconds{kind="${kind}",source="chain.pem"} 1`;
  expect(await doctor(await serveMetrics(expiry("attestation_collateral"), expiry("report_chain")))).toEqual([
    expect.stringMatching(/^problem: the collateral of chain.pem expired on 1970/),
    expect.stringMatching(/^problem: the certificate of chain.pem expired on 1970/),
  ]);
});

test.for([
  ["tls", 14.5, undefined],
  ["tls", 13.5, "warning"],
  ["tls", 0.5, "problem"],
  ["attestation_collateral", 7.5, undefined],
  ["attestation_collateral", 6.5, "warning"],
  ["attestation_collateral", 0.5, "problem"],
] as const)("judges %s with %d days left by the limits of the alerts", async ([kind, days, expected]) => {
  const seconds = Math.round(Date.now() / 1000 + days * 86_400);
  const server = await serveMetrics(
    `certificate_expiry_timestamp_seconds{kind="${kind}",source="s"} ${seconds}`,
  );
  expect(await doctor(server)).toEqual(expected ? [expect.stringMatching(`^${expected}: .* expires`)] : []);
});

test("reports a large disk as nearly full at the same share as the alert", async () => {
  const check = async (free: number) =>
    doctor(await serveMetrics(`disk_available_bytes{path="/l"} ${free}`, 'disk_size_bytes{path="/l"} 1e12'));
  expect(await check(99e9)).toEqual(["warning: the disk that holds /l has 99000 MB free"]);
  expect(await check(100e9)).toEqual([]);
});

test("reports an unreachable database without its password", async () => {
  const { path } = resources.use(mkdtempDisposableSync(join(tmpdir(), "doctor-")));
  const findings = new Findings();
  await checkAddresses(findings, [`postgres://fog:hunter2@/recovery?host=${path}`], { timeout: 60 });
  expect(findings.all).toMatchObject([{ what: expect.stringContaining("the database is not responding") }]);
  expect(JSON.stringify(findings.all)).not.toContain("hunter2");
});

test("reports a server that has stopped", async () => {
  const address = await serve(healthRoutes);
  await resources.disposeAsync();
  const stopped = expect.stringMatching(/^problem: the server is not responding: .*ECONNREFUSED/);
  const addresses = ["insecure-mcp", "fog", "http"].map((scheme) => `${scheme}://${address}/`);
  expect(await doctor(...addresses)).toEqual([stopped, stopped, stopped]);
});
