import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { type RunningServer, silentLogger, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { expect, test } from "vitest";
import { runWords } from "../../program.ts";
import { checkDiskSpace, checkExpiry } from "./check-files.ts";
import { checkServers } from "./check-servers.ts";
import { Findings } from "./findings.ts";

interface NodeSettings {
  readonly index?: bigint;
  readonly fee?: bigint;
  readonly blockVersion?: number;
  /** The offset of the node's clock from the local clock. */
  readonly secondsAhead?: number;
}

/** Starts a mock consensus node. */
function startNode({ index = 10n, fee = 400n, blockVersion = 4, secondsAhead = 0 }: NodeSettings) {
  const date = new Date(Date.now() + secondsAhead * 1000).toUTCString();
  return startServer({
    listen: new ServiceUri("consensusClient", "insecure-mc://127.0.0.1:0/"),
    logger: silentLogger,
    routes: (router) => {
      router.service(BlockchainAPI, {
        getLastBlockInfo: (_request, context) => {
          context.responseHeader.set("date", date);
          return { index, minimumFees: { "0": fee }, networkBlockVersion: blockVersion };
        },
      });
      router.service(ConsensusClientAPI, { getNodeConfig: () => ({ blockVersion }) });
    },
  });
}

async function findingsOf(...settings: readonly NodeSettings[]): Promise<string[]> {
  const servers: RunningServer[] = await Promise.all(settings.map(startNode));
  const findings = new Findings();
  try {
    const uris = servers.map(
      ({ port }) => new ServiceUri("consensusClient", `insecure-mc://localhost:${port}/`),
    );
    await checkServers(findings, uris, { timeoutMs: 60_000 });
    const lines = findings.all.map(
      ({ about, what }) => `${uris.findIndex((uri) => `${uri}` === about)}: ${what}`,
    );
    // These nodes have no enclave, so each one also gets a warning about that.
    const isAboutEvidence = (line: string) => line.endsWith("did not present its evidence");
    expect(lines.filter(isAboutEvidence)).toHaveLength(settings.length);
    return lines.filter((line) => !isAboutEvidence(line));
  } finally {
    await Promise.all(servers.map((server) => server.close()));
  }
}

async function outputOf(words: readonly string[]): Promise<string> {
  let output = "";
  const out = new Writable({
    write(chunk, _, done) {
      output += chunk;
      done();
    },
  });
  await runWords(words, { terminal: { out, err: out } });
  return output;
}

test("finds no problems with nodes that agree", async () => {
  expect(await findingsOf({}, { index: 11n }, {})).toEqual([]);
});

test.each<[string, NodeSettings, RegExp]>([
  [
    "different fees",
    { fee: 500n },
    /^1: its minimum fees differ from .*: got token 0 500, expected token 0 400$/,
  ],
  ["a different block version", { blockVersion: 3 }, /^1: its block version differs from/],
  ["missing blocks", { index: 2n }, /^1: the node is 8 blocks behind the others, at block 2$/],
  ["clock skew", { secondsAhead: 90 }, /^1: its clock differs from this machine's by (89|90) seconds$/],
])("reports a node with %s", async (_name, settings, message) => {
  expect(await findingsOf({}, settings)).toEqual([expect.stringMatching(message)]);
});

test("warns early about low disk space and expiring certificates", () => {
  const findings = new Findings();
  const now = Date.parse("2030-01-01");
  for (const free of [20e9, 5e9, 5e8]) checkDiskSpace(findings, "ledger", "/srv", free);
  for (const validTo of ["2030-06-01", "2030-01-11", "2029-12-01"]) {
    checkExpiry(findings, "tls", { subject: "CN=node", validTo }, "renew it", now);
  }
  expect(findings.all.map(({ kind, what }) => `${kind}: ${what}`)).toEqual([
    "warning: the disk that holds /srv has 5000 MB free",
    "problem: the disk that holds /srv has 500 MB free",
    "warning: the certificate of CN=node expires in 10 days",
    "problem: the certificate of CN=node expired on 2029-12-01",
  ]);
});

test.for([
  ["explorer", "--ledger-db <folder>"],
  ["wallet-service", "--network <name>"],
] as const)("reports that %s is missing %s", async ([server, option]) => {
  expect(await outputOf(["doctor", server])).toContain(option);
  expect(process.exitCode).toBe(3);
});

test.for([
  [["doctor", "--database-url=postgres://fog:hunter2@db/recovery"]],
  [["doctor", "fog-overseer", "--databse-url=host=db password='a hunter2'"]],
  [["fog-overseer", "--postgres-retry-count", "postgres://db?password=hunter2"]],
  [["wallet-service", "--wallet-databse-url=postgres://fog:a@b/hunter2@db"]],
  [["wallet-service", "--pasword=hunter2"]],
  [["wallet-service", "postgres://fog:hunter2@db"]],
  [["postgres://fog:hunter2@db"]],
] as const)("hides the password in the usage error for %j", async ([words]) => {
  const output = await outputOf(words);
  expect(output).toContain("[hidden]");
  expect(output).not.toContain("hunter2");
});

test.each([
  ["gramine", ".manifest.sgx"],
  ["gramine-direct", ".manifest"],
])(
  "reports a missing %s manifest, and that the contents of another were not checked",
  async (mode, suffix) => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "doctor-"));
    const name = join(directory.path, "ledger");
    const words = ["doctor", "fog-ledger-router", "--enclave-mode", mode, "--gramine-manifest", name];
    expect(await outputOf(words)).toContain(`${name}${suffix} not found`);
    writeFileSync(name + suffix, "");
    const output = await outputOf(words);
    expect(output).not.toContain("not found");
    expect(output).toContain(`Not checked: the contents of ${name}${suffix}`);
  },
);
