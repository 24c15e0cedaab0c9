import { sleep } from "@mobilecoin-ts/runtime";
import { type ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { compareRules } from "./check-consensus.ts";
import { checkHttpServer } from "./check-http.ts";
import { compareIngestServers } from "./check-ingest.ts";
import { checkService } from "./check-service.ts";
import { checkHeight, isBehind, networkBlockCount } from "./compare-heights.ts";
import { Findings } from "./findings.ts";
import type { CheckSettings, ServerState } from "./server-check.ts";

/** The time that a server gets to process a new block before it is checked again. */
const CATCH_UP_MS = 2_000;

/** The services whose attestation evidence is verified. */
const ATTESTED = new Set<ServiceKind>([
  "consensusClient",
  "fogLedger",
  "fogReport",
  "fogView",
  "fogViewRouter",
]);

/** A gRPC service, or the base URL of an HTTP server without credentials. */
export type Server = ServiceUri | URL;

interface Result {
  readonly server: Server;
  readonly about: string;
  readonly findings: Findings;
  readonly state: ServerState;
}

/** Checks running servers concurrently, and compares them with each other. */
export async function checkServers(
  findings: Findings,
  servers: readonly Server[],
  settings: CheckSettings,
): Promise<void> {
  const first = await Promise.all(servers.map((server) => checkServer(server, settings)));
  // The servers respond at different times. Keep this height as the target, so that new blocks cannot make one look slow.
  const blockCount = networkBlockCount(first.map(({ state }) => state));
  const results = await Promise.all(
    first.map(async (result) => {
      if (result.state.isUnready !== true && !isBehind(result.state, blockCount)) return result;
      await sleep(CATCH_UP_MS);
      return checkServer(result.server, settings);
    }),
  );
  for (const { about, state, findings: own } of results) {
    findings.include(about, own);
    checkHeight(findings, about, state, blockCount);
  }
  compareRules(findings, results);
  reportSkipped(findings, results, settings, blockCount);
  compareIngestServers(findings, results);
  const standbys = results.filter(({ state }) => state.walletRole === "standby");
  if (standbys.length > 0 && !results.some(({ state }) => state.walletRole === "active")) {
    findings.problem(
      standbys.map(({ about }) => about).join(", "),
      "none of the given wallet services is active",
      "pass the active service's URL too; if it has failed, a standby takes over when the lease expires",
    );
  }
}

/** Records the checks that need a network description or another server. */
function reportSkipped(
  findings: Findings,
  results: readonly Result[],
  { network }: CheckSettings,
  blockCount: bigint,
): void {
  if (
    network === undefined &&
    results.some(({ server }) => server instanceof ServiceUri && ATTESTED.has(server.kind))
  ) {
    findings.skip("whether wallets trust the enclaves, because --network was not passed");
  }
  if (blockCount === 0n && results.some(({ state }) => state.reportExpiries !== undefined)) {
    findings.skip("report expiry, because none of the given servers reports a block height");
  }
  if (results.filter(({ state }) => state.height !== undefined).length === 1) {
    findings.skip("whether the block height is current, because only one of the given servers reports one");
  }
}

async function checkServer(server: Server, settings: CheckSettings): Promise<Result> {
  const check = { ...settings, findings: new Findings(), about: `${server}` };
  const state = await (server instanceof ServiceUri
    ? checkService(check, server)
    : checkHttpServer(check, server));
  return { server, about: check.about, findings: check.findings, state };
}
