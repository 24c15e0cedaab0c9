import { pause, systemClock } from "@mobilecoin-ts/runtime";
import { type ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { PARTS } from "../health/fog-parts.ts";
import { findMatches, type Match, reportMatches, reportNetworkMatches } from "./check-conditions.ts";
import { compareRules } from "./check-consensus.ts";
import { checkHttpServer } from "./check-http.ts";
import { compareIngestServers, reportUncheckedBackups } from "./check-ingest.ts";
import { checkService } from "./check-service.ts";
import { compareChains } from "./compare-chains.ts";
import { CATCH_UP_MS, checkHeight, isBehind, networkBlockCount } from "./compare-heights.ts";
import { Findings } from "./findings.ts";
import { adviseHost } from "./host-advice.ts";
import type { CheckSettings, Server, ServerResult } from "./server-check.ts";

/** The services whose attestation evidence is verified. */
const ATTESTED = new Set<ServiceKind>([
  "consensusClient",
  "fogLedger",
  "fogReport",
  "fogView",
  "fogViewRouter",
]);

/** Checks running servers concurrently, and compares them with each other. */
export async function checkServers(
  findings: Findings,
  servers: readonly Server[],
  settings: CheckSettings,
): Promise<void> {
  const checks = servers.map((server) => () => checkServer(server, settings));
  await compareChains(findings, await checkServersWith(findings, checks, settings), settings);
}

/** Runs the checks, and repeats those of lagging servers. Returns the results, and the conditions that hold by result index. */
export async function runChecks<Result extends Pick<ServerResult, "state">>(
  checks: readonly (() => Promise<Result>)[],
  settings: CheckSettings,
): Promise<{ results: Result[]; matches: Map<number | undefined, Match[]>; blockCount: bigint }> {
  const first = await Promise.all(checks.map((check) => check()));
  // The servers respond at different times. Keep this height as the target, so that new blocks cannot make one look slow.
  const blockCount = networkBlockCount(first.map(({ state }) => state));
  const suspects = new Set(findMatches(first, blockCount).map(({ server }) => server));
  const results = await Promise.all(
    first.map(async (result, i) => {
      const { state } = result;
      if (state.isUnready !== true && !isBehind(state, blockCount) && !suspects.has(i)) return result;
      await pause(systemClock, CATCH_UP_MS, settings.signal);
      return checks[i]!();
    }),
  );
  // A server that was not checked again would look behind those that were.
  const matches = Map.groupBy(
    findMatches(results, blockCount).filter(({ server }) => suspects.has(server)),
    ({ server }) => server,
  );
  return { results, matches, blockCount };
}

/** Runs one check per server, and returns the results after comparing them. */
export async function checkServersWith<Result extends ServerResult>(
  findings: Findings,
  checks: readonly (() => Promise<Result>)[],
  settings: CheckSettings,
): Promise<Result[]> {
  const { results, matches, blockCount } = await runChecks(checks, settings);
  for (const [i, result] of results.entries()) {
    const { about, state, findings: own } = result;
    reportMatches(result, matches.get(i) ?? []);
    const hasResult = !own.isHealthy || (state.height ?? state.reportExpiries) !== undefined;
    if (hasResult || settings.signal?.aborted !== true) findings.checked(about);
    findings.merge(own, PARTS.evaluate(state.samples ?? []).length > 0 ? adviseHost : undefined);
    if (own.isHealthy || !matches.has(i)) checkHeight(findings, about, state, blockCount);
  }
  reportNetworkMatches(findings, matches.get(undefined) ?? []);
  compareRules(findings, results);
  reportSkipped(findings, results, settings, blockCount);
  compareIngestServers(findings, results);
  reportUncheckedBackups(
    findings,
    results.map(({ state }) => state),
  );
  const standbys = results.filter(({ state }) => state.walletRole === "standby");
  if (standbys.length > 0 && !results.some(({ state }) => state.walletRole === "active")) {
    findings.problem(
      standbys.map(({ about }) => about).join(", "),
      "none of the given wallet services is active",
      "pass the active service's URL too; if it has failed, a standby takes over when the lease expires",
    );
  }
  return results;
}

/** Records the checks that need a network description or another server. */
function reportSkipped(
  findings: Findings,
  results: readonly ServerResult[],
  { network }: CheckSettings,
  blockCount: bigint,
): void {
  if (
    network === undefined &&
    results.some(({ server }) => server instanceof ServiceUri && ATTESTED.has(server.kind))
  ) {
    findings.skip("whether wallets trust the enclaves, because --network was not passed");
  }
  const hidden = results.filter(({ state }) => state.lacksHealthCheck).map(({ about }) => about);
  if (hidden.length > 0) findings.skip(`the health check of ${hidden.join(", ")}, because it is not exposed`);
  if (blockCount === 0n && results.some(({ state }) => state.reportExpiries !== undefined)) {
    findings.skip("report expiry, because none of the given servers reports a block height");
  }
  if (results.filter(({ state }) => state.height !== undefined).length === 1) {
    findings.skip("whether the block height is current, because only one of the given servers reports one");
  }
}

async function checkServer(server: Server, settings: CheckSettings): Promise<ServerResult> {
  const check = { ...settings, findings: new Findings(), about: `${server}` };
  const state = await (server instanceof ServiceUri
    ? checkService(check, server)
    : checkHttpServer(check, server));
  return { server, about: check.about, findings: check.findings, state };
}
