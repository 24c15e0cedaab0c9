import { Code, ConnectError, createClient, type Transport } from "@connectrpc/connect";
import { tlsClientOptions } from "@mobilecoin-ts/service/client";
import type { ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { Health, HealthCheckResponse_ServingStatus as Status } from "@mobilecoin-ts/wire/gen/health_pb";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { checkAdminApi } from "./check-admin.ts";
import { queryNode, queryPeer } from "./check-consensus.ts";
import { queryFogLedger, queryFogView } from "./check-fog.ts";
import { queryFogIngest } from "./check-ingest.ts";
import { checkReportServer } from "./check-report.ts";
import { checkTls, checkUnexpectedTls, type TlsEndpoint } from "./check-tls.ts";
import type { Findings } from "./findings.ts";
import { openTransport } from "./open-transport.ts";
import { findHttpStatus, isWebPageError, reportFailure } from "./report-failure.ts";
import type { ServerCheck, ServerState } from "./server-check.ts";

/**
 * The maximum tolerated clock skew, in milliseconds. It is much stricter than the limit for evidence and signatures,
 * which is several minutes, because even a few seconds of skew show that a clock is not synchronized.
 */
const MAX_CLOCK_DIFFERENCE_MS = 10_000;

type Query = (check: ServerCheck, transport: Transport, uri: ServiceUri) => Promise<ServerState>;

/** The requests that exercise each kind of service. The other kinds only get a health check. */
const QUERIES: Partial<Record<ServiceKind, Query>> = {
  admin: checkAdminApi,
  consensusClient: queryNode,
  consensusPeer: queryPeer,
  fogIngest: queryFogIngest,
  fogLedger: queryFogLedger,
  fogReport: checkReportServer,
  fogView: queryFogView,
  fogViewRouter: queryFogView,
  mobilecoind: queryMobilecoind,
};

/** Checks one service over one transport and returns its state, which has no data if a request fails. */
export async function checkService(check: ServerCheck, uri: ServiceUri): Promise<ServerState> {
  const { findings, about, protocol = "gRPC" } = check;
  const isGrpc = protocol === "gRPC";
  const isDirect = protocol !== "gateway";
  let isSilent = true;
  const giveUp = (reason: string): ServerState => {
    findings.skip(
      `${isSilent ? "the" : "the remaining"} queries to ${about} over ${protocol}, because ${reason}`,
    );
    return { isSilent };
  };
  // The HTTP transport ignores the TLS parameters in a URI.
  const tls = isGrpc
    ? findings.trying(about, () => tlsClientOptions(uri), "correct ca-bundle in the URI")
    : {};
  const endpoint: TlsEndpoint = {
    ...tls,
    host: uri.host,
    port: uri.port,
    protocol: isGrpc ? "h2" : "http/1.1",
  };
  if (tls === undefined) return giveUp("its CA bundle cannot be read");
  if (isDirect && uri.useTls && !(await checkTls(check, endpoint))) return giveUp("TLS failed");
  const startedAt = Date.now();
  let clockDifference = 0;
  using transport = openTransport(check, uri, protocol, (headers) => {
    isSilent = false;
    const date = Date.parse(headers.get("date") ?? "");
    // A slow response is not skew: any date between the start of the check and now is correct.
    if (!Number.isNaN(date)) clockDifference = Math.max(clockDifference, date - Date.now(), startedAt - date);
  });
  try {
    const query = QUERIES[uri.kind];
    const isServing = isGrpc ? await checkHealth(transport, query !== undefined) : undefined;
    const state = (await query?.(check, transport, uri)) ?? {};
    if (isServing === false && findings.isHealthy) reportNotServing(check, uri);
    return {
      ...state,
      ...(isGrpc && { lacksHealthCheck: isServing === undefined }),
      isUnready: isServing === false || state.isUnready === true,
    };
  } catch (error) {
    const mayExpectTls =
      isDirect && !uri.useTls && isSilent && ConnectError.from(error).code !== Code.DeadlineExceeded;
    if (mayExpectTls && (await checkUnexpectedTls(check, endpoint))) return giveUp("the server requires TLS");
    return giveUp(reportFailure(check, uri, error, isSilent));
  } finally {
    checkClock(findings, about, clockDifference);
  }
}

/** Returns whether a server is serving. If `isOptional` is true and a proxy omits the health service, returns undefined. */
async function checkHealth(transport: Transport, isOptional: boolean): Promise<boolean | undefined> {
  try {
    return (await createClient(Health, transport).check({})).status === Status.SERVING;
  } catch (error) {
    const { code } = ConnectError.from(error);
    const isOmitted =
      code === Code.Unimplemented || findHttpStatus(error) !== undefined || isWebPageError(error);
    if (isOptional && isOmitted) return undefined;
    throw error;
  }
}

function reportNotServing({ findings, about }: ServerCheck, { kind }: ServiceUri): void {
  findings.problem(
    about,
    kind === "consensusClient"
      ? "the node is not serving, because it has no quorum, is stalled, is behind the network or has forked"
      : "the server's health check reports that it is not ready",
    {
      code: "investigate",
      text: "if it has just started, wait; otherwise pass its admin URI (insecure-mca://HOST:PORT/) to find the cause, or read its log",
    },
  );
}

async function queryMobilecoind(_check: ServerCheck, transport: Transport): Promise<ServerState> {
  const { blockCount } = await createClient(MobilecoindAPI, transport).getLedgerInfo({});
  return { height: { subject: "mobilecoind", blockCount, advice: "check its peers and archives" } };
}

function checkClock(findings: Findings, about: string, difference: number): void {
  if (difference <= MAX_CLOCK_DIFFERENCE_MS) return;
  findings.problem(
    about,
    `its clock differs from this machine's by ${Math.round(difference / 1000)} seconds`,
    "enable NTP on both machines: timedatectl set-ntp true",
  );
}
