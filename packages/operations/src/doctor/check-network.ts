/**
 * Checks everything in a network description. Each item ends up verified, or listed as not checked with the reason. Items
 * are checked concurrently and every step has a deadline, so the duration does not depend on their number.
 *
 * Two failures are only warnings, because this project's wallets are unaffected: a server that ledger sync does not use
 * lacks gRPC, or a node that only ledger sync uses rejects handshakes.
 */
import type { Network } from "@mobilecoin-ts/sdk";
import { MAX_BLOCK_VERSION } from "@mobilecoin-ts/transaction";
import { type ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { peersOf } from "../chain/block-sources.ts";
import { checkAccount } from "./check-account.ts";
import { checkArchives } from "./check-archives.ts";
import { checkQuorum } from "./check-quorum.ts";
import { checkServersWith } from "./check-servers.ts";
import { checkService } from "./check-service.ts";
import { compareChains } from "./compare-chains.ts";
import { Findings } from "./findings.ts";
import { type CheckedServer, type NetworkCheck, runStep } from "./network-step.ts";
import type { Protocol } from "./observations.ts";
import type { ServerState } from "./server-check.ts";

interface ListedServer {
  readonly uri: ServiceUri;
  /** The transports to try, in the order in which wallets prefer them. */
  readonly protocols: readonly Protocol[];
  /** Whether ledger sync follows this node, which requires gRPC. */
  readonly needsGrpc: boolean;
  readonly isQuorumOnly: boolean;
}

export async function checkNetwork(findings: Findings, check: NetworkCheck): Promise<void> {
  const { network, secrets } = check;
  const listed = listServers(findings, network);
  const urls = [
    ...listed.map(({ uri }) => uri.href),
    ...(network.archives ?? []),
    network.gateway?.url ?? "",
  ];
  for (const url of urls) secrets?.addUrl(url);
  const servers = await checkServersWith(
    findings,
    listed.map((server) => () => checkListedServer(check, server)),
    check,
  );
  for (const { about, state, transports } of servers) {
    findings.observed.servers.push({
      about,
      transports,
      blockCount: state.height?.blockCount,
      blockVersion: state.lastBlock?.networkBlockVersion,
      minimumFees: state.lastBlock && Object.fromEntries(state.lastBlock.minimumFees),
      reportExpiries: state.reportExpiries && Object.fromEntries(state.reportExpiries),
    });
    checkPaymentRules(findings, about, state, network);
  }
  await Promise.all([
    checkQuorum(findings, check, servers).then((headers) => checkArchives(findings, check, headers)),
    compareChains(findings, servers, check),
    checkAccount(findings, check, servers),
  ]);
  if (network.signerTrust === undefined)
    findings.skip("the signer policy, because the network description has none");
  findings.skip("submitting a payment, because doctor spends nothing");
}

/** Returns each service in the description once, and reports the report servers that its gateway does not relay to. */
function listServers(findings: Findings, network: Network): ListedServer[] {
  const { fog, gateway, reportServers = [], archives = [] } = network;
  const parse = (kind: ServiceKind, uris: readonly string[]) => uris.map((uri) => new ServiceUri(kind, uri));
  const isSame = (a: ServiceUri, b: ServiceUri) => `${a}`.toLowerCase() === `${b}`.toLowerCase();
  const peers = parse("consensusClient", peersOf(network).peers);
  const ownReports = parse("fogReport", fog === undefined ? [] : [fog.reportUrl]);
  const relayed = parse("fogReport", gateway?.reportServers ?? []);
  const all = [
    ...parse("consensusClient", network.consensus),
    ...peers,
    ...parse("fogView", network.fogView),
    ...parse("fogLedger", network.fogLedger),
    ...ownReports,
    ...parse("fogReport", reportServers),
    ...relayed,
  ];
  const distinct = all.filter((uri) => all.find((other) => isSame(uri, other)) === uri);
  return distinct.flatMap((uri): ListedServer[] => {
    const isQuorumOnly = peers.includes(uri);
    const needsGrpc = archives.length > 0 && peers.some((peer) => isSame(peer, uri));
    const server = { uri, needsGrpc, isQuorumOnly };
    if (isQuorumOnly) return [{ ...server, protocols: ["gRPC"] }];
    if (gateway === undefined) return [{ ...server, protocols: ["HTTP", "gRPC"] }];
    if (uri.kind !== "fogReport" || relayed.some((other) => isSame(uri, other)))
      return [{ ...server, protocols: needsGrpc ? ["gateway", "gRPC"] : ["gateway"] }];
    findings[ownReports.includes(uri) ? "problem" : "warning"](
      `${uri}`,
      "the gateway does not relay to this report server, so its users cannot be paid",
      "ask the gateway's operator to add it",
    );
    findings.skip(`${uri}, because the gateway does not relay to it`);
    return [];
  });
}

/** Checks a server over each of its transports. A finding names the transport unless it applies to all of them. */
export async function checkListedServer(check: NetworkCheck, server: ListedServer): Promise<CheckedServer> {
  const { uri, protocols, needsGrpc, isQuorumOnly } = server;
  const about = `${uri}`;
  const attempts = await Promise.all(
    protocols.map(async (protocol) => {
      const own = new Findings();
      const state = await runStep(own, check, { about, name: `${about} over ${protocol}` }, (step) =>
        checkService({ ...step, protocol, isQuorumOnly }, uri),
      );
      return { protocol, own, state };
    }),
  );
  const working = attempts.find(({ state }) => (state?.height ?? state?.reportExpiries) !== undefined);
  const findings = new Findings();
  for (const { protocol, own, state } of attempts) {
    const isOptional = protocol === "gRPC" && !needsGrpc && working !== undefined && state?.isSilent === true;
    findings.merge(own, (finding) => {
      if (attempts.every((other) => other.own.all.some(({ what }) => what === finding.what))) return finding;
      const what = `over ${protocol}, ${finding.what}`;
      if (!isOptional) return { ...finding, what };
      return { ...finding, kind: "warning", what: `${what}; clients that use HTTP are not affected` };
    });
  }
  // Only gRPC provides the health check and the node's configuration.
  const grpc = attempts.find(({ protocol }) => protocol === "gRPC")?.state;
  const rules = working?.state?.rules && { ...grpc?.rules, ...working.state.rules };
  return {
    server: uri,
    about,
    findings,
    state: {
      ...grpc,
      ...working?.state,
      ...(rules && { rules }),
      chain: grpc?.chain ?? working?.state?.chain,
      isUnready: grpc?.isUnready === true,
    },
    transports: attempts
      .filter(({ own, state }) => state !== undefined || !own.isHealthy)
      .map(({ protocol, own }) => ({ protocol, ok: own.isHealthy })),
    walletProtocol: working?.protocol,
    syncProtocol: grpc?.height === undefined ? working?.protocol : "gRPC",
  };
}

/** Checks that this program can build payments under a node's block version and fees. */
function checkPaymentRules(
  findings: Findings,
  about: string,
  { lastBlock }: ServerState,
  network: Network,
): void {
  if (lastBlock === undefined) return;
  if (lastBlock.networkBlockVersion > MAX_BLOCK_VERSION) {
    findings.problem(
      about,
      `the node uses block version ${lastBlock.networkBlockVersion}, but this program supports at most ${MAX_BLOCK_VERSION}`,
      "upgrade mobilecoin-ts",
    );
  }
  for (const { id, symbol } of network.tokens) {
    if (lastBlock.minimumFees.has(id)) continue;
    findings.warning(
      about,
      `the node reports no minimum fee for ${symbol} (token ${id}), so wallets cannot send it`,
      "check the tokens in the network description and in the node's tokens.json",
    );
  }
}
