/** Combines doctor's checks of a host and of its public URL. A positive answer always rests on a real request. */

import { ServiceUri } from "@mobilecoin-ts/wire";
import { readNetworkHeight } from "../../chain/network-height.ts";
import { checkAccount } from "../../doctor/check-account.ts";
import { reportMatches } from "../../doctor/check-conditions.ts";
import { checkDatabaseLogin } from "../../doctor/check-database.ts";
import { checkListedServer } from "../../doctor/check-network.ts";
import { runChecks } from "../../doctor/check-servers.ts";
import { checkHeight } from "../../doctor/compare-heights.ts";
import { type CodedFinding, Findings } from "../../doctor/findings.ts";
import { adviseHost } from "../../doctor/host-advice.ts";
import type { CheckedServer, NetworkCheck } from "../../doctor/network-step.ts";
import { TOKEN_REJECTED } from "../../doctor/report-failure.ts";
import type { ServerResult } from "../../doctor/server-check.ts";
import { MAX_LAG } from "../../health/conditions.ts";
import type { SiteSettings } from "../config/site-settings.ts";
import { isFit } from "../health/health-report.ts";
import type { KeyStatus } from "../keys/key-status.ts";
import { checkClock } from "./check-clocks.ts";
import { checkFailover } from "./check-failover.ts";
import { checkHost, type HostResult, THIS_HOST } from "./check-host.ts";
import { checkImpairments, postponeRestore, qualifyPayments, qualifySync } from "./check-impairments.ts";
import { listExpiries, listUsage } from "./check-limits.ts";
import { checkRootKey } from "./check-root-key.ts";
import { readReferenceClocks } from "./read-clocks.ts";
import type { Answer, SiteStatus } from "./site-status.ts";

type NodesResult = Pick<ServerResult, "state"> & { readonly hasNodes: boolean };
type Result = HostResult | CheckedServer | NodesResult;

interface SiteResult {
  readonly status: SiteStatus;
  /** Whether the check of view or ledger failed because of its client token. */
  readonly isTokenRejected: boolean;
}

const NO_NODES = "no node responds, so the chain's height is unknown";

/** Returns the status of a Fog as one host sees it. Failures become findings. */
export async function checkSite(site: SiteSettings, check: NetworkCheck): Promise<SiteResult> {
  const uris = [
    new ServiceUri("fogReport", site.url),
    ...check.network.fogView.map((uri) => new ServiceUri("fogView", uri)),
    ...check.network.fogLedger.map((uri) => new ServiceUri("fogLedger", uri)),
  ];
  for (const { href } of uris) check.secrets?.addUrl(href);
  const checkUri = (uri: ServiceUri) =>
    checkListedServer(check, { uri, protocols: ["HTTP", "gRPC"], needsGrpc: true, isQuorumOnly: false });
  const login = new Findings();
  // The host's open connections outlive a change of the password.
  const loggingIn = site.database && checkDatabaseLogin(login, site.database.url, check.timeoutMs);
  const readingClocks = readReferenceClocks(site, check);
  const { results, matches, blockCount } = await runChecks<Result>(
    [() => checkHost(site, check), () => queryNodes(site, check), ...uris.map((uri) => () => checkUri(uri))],
    check,
  );
  const host = results.find((result): result is HostResult => "isServing" in result)!;
  const servers = results.filter((result): result is CheckedServer => "server" in result);

  const { samples = [] } = host.state;
  for (const [about, own] of Map.groupBy(
    matches.get(results.indexOf(host)) ?? [],
    ({ condition, labels }) => condition.sharedSubject ?? labels.job ?? THIS_HOST,
  )) {
    const state = { samples: samples.filter(({ labels }) => labels.job === about) };
    reportMatches({ findings: host.findings, about, state }, own);
  }

  const wallet = new Findings();
  for (const { about, state, findings } of servers) {
    wallet.merge(findings);
    checkHeight(wallet, about, state, blockCount);
  }
  await checkAccount(wallet, check, servers);
  const payments = host.keyStatus?.keys.some(({ isMissing }) => isMissing)
    ? { ok: false, detail: "no running host has the ingress key, so users would not see a payment" }
    : judgePayments(wallet, servers, blockCount);
  const sync = judgeSync(wallet, blockCount);
  if (wallet.isHealthy && !sync.ok)
    wallet.problem(site.url, sync.detail, "run mobilecoin fog status on each host");

  const findings = new Findings();
  // These causes come first, because they explain other findings.
  await loggingIn;
  findings.merge(login);
  const reference = await readingClocks;
  // This command shares its clock with a host that is stopped or still starting.
  const clocks = new Map([[THIS_HOST, Date.now() - performance.now()], ...(host.clocks ?? [])]);
  for (const [name, clock] of clocks) checkClock(findings, name, clock, reference);
  const impaired = checkImpairments(findings, host);
  const advise = (finding: CodedFinding) => postponeRestore(adviseHost(finding), impaired);
  findings.merge(host.findings, advise);
  const hasNodes = results.some((result) => "hasNodes" in result && result.hasNodes);
  if (!hasNodes)
    findings.problem(THIS_HOST, NO_NODES, "check this host's connections to the network's nodes");
  // If this host is not serving, its own findings have the cause, which every failed request would only repeat.
  if (host.isServing) findings.merge(wallet, (finding) => advise({ ...finding, about: site.url }));
  const failover = checkFailover(findings, host, site.database === undefined);
  const isPractice = site.database === undefined || site.url.startsWith("insecure-");
  const notes = checkRootKey(findings, site.files.rootKey, isPractice);
  const keys = host.keyStatus?.keys ?? [];
  if (keys.some(({ isOutdated, remainingBlocks }) => isOutdated && remainingBlocks === undefined))
    notes.push(
      "the published ingress key still belongs to the previous release's enclave; once every host runs this release, run mobilecoin fog rotate",
    );
  const syncAnswer = qualifySync(sync, wallet.observed.account !== undefined, impaired);
  findings.redact((message) => check.secrets?.hide(message) ?? message);
  const status: SiteStatus = {
    ok: findings.isHealthy,
    url: site.url,
    working: host.health !== undefined && isFit(host.health),
    payments: qualifyPayments(payments, impaired),
    sync: syncAnswer.ok && !hasNodes ? { ok: null, detail: NO_NODES } : syncAnswer,
    failover,
    rotation: findRotation(keys),
    expiries: listExpiries(samples),
    usage: listUsage(samples),
    reloads: host.reloads ?? [],
    findings: findings.toReport().findings,
    notes,
  };
  return { status, isTokenRejected: wallet.all.some(({ what }) => what.includes(TOKEN_REJECTED)) };
}

/** Returns the network's height, which a host whose ledger sync has stopped does not know. */
async function queryNodes(
  { chain }: SiteSettings,
  { signal, timeoutMs }: NetworkCheck,
): Promise<NodesResult> {
  // No node has to respond, because the ledger sync reports those that do not.
  const blockCount = await readNetworkHeight(
    chain.peers,
    0,
    AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]),
  );
  return {
    hasNodes: blockCount > 0n,
    state:
      blockCount === 0n ? {} : { height: { subject: "the network", blockCount, advice: "check its nodes" } },
  };
}

function judgePayments(
  { observed }: Findings,
  servers: readonly CheckedServer[],
  blockCount: bigint,
): Answer {
  const [expiry] = servers.flatMap(({ state }) => [...(state.reportExpiries?.values() ?? [])]);
  if (expiry === undefined) return { ok: false, detail: "the public URL returned no valid report" };
  if (!observed.enclaves.some(({ enclave, trust }) => enclave === "fogIngest" && trust.result === "accepted"))
    return { ok: false, detail: "wallets reject the report" };
  if (expiry <= blockCount) return { ok: false, detail: `the report expired at block ${expiry}` };
  return { ok: true, detail: `the report is verified, and valid until block ${expiry}` };
}

function judgeSync({ observed: { account } }: Findings, blockCount: bigint): Answer {
  if (account === undefined)
    return { ok: false, detail: "a new account could not sync through the public URL" };
  const total = blockCount > account.blockCount ? blockCount : account.blockCount;
  return {
    ok: total - account.blockCount <= MAX_LAG,
    detail: `a new account synced ${account.blockCount} of ${total} blocks`,
  };
}

function findRotation(keys: KeyStatus["keys"]): SiteStatus["rotation"] {
  if (keys.length < 2) return undefined;
  const retired = keys.flatMap(({ remainingBlocks }) => remainingBlocks ?? []);
  return { remainingBlocks: keys.length - retired.length > 1 ? null : Math.max(...retired) };
}
