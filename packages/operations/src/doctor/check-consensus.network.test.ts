import { type RunningServer, silentLogger, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { expect, test } from "vitest";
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
