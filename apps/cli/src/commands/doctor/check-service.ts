import { Code, ConnectError, createClient, type Interceptor, type Transport } from "@connectrpc/connect";
import { grpcTransport, tlsClientOptions } from "@mobilecoin-ts/service/client";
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
import { reportFailure } from "./report-failure.ts";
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

/** Checks one gRPC service and returns its state, which is empty if a request fails. */
export async function checkService(check: ServerCheck, uri: ServiceUri): Promise<ServerState> {
  const { findings, about, chainId, timeoutMs } = check;
  const tls = findings.trying(about, () => tlsClientOptions(uri), "correct ca-bundle in the URI");
  const endpoint: TlsEndpoint = { ...tls, host: uri.host, port: uri.port, protocol: "h2" };
  if (tls === undefined || (uri.useTls && !(await checkTls(check, endpoint)))) return {};
  let date: string | null = null;
  const readDate: Interceptor = (next) => async (request) => {
    const response = await next(request);
    date = response.header.get("date") ?? date;
    return response;
  };
  using transport = grpcTransport(uri, {
    timeoutMs,
    interceptors: [readDate],
    ...(chainId === undefined ? {} : { chainId }),
  });
  try {
    const query = QUERIES[uri.kind];
    const isServing = await checkHealth(transport, query !== undefined);
    const state = (await query?.(check, transport, uri)) ?? {};
    if (!isServing && findings.isHealthy) reportNotServing(check, uri);
    return { ...state, isUnready: !isServing || state.isUnready === true };
  } catch (error) {
    const mayExpectTls =
      !uri.useTls && date === null && ConnectError.from(error).code !== Code.DeadlineExceeded;
    if (!(mayExpectTls && (await checkUnexpectedTls(check, endpoint)))) reportFailure(check, uri, error);
    return {};
  } finally {
    checkClock(findings, about, date);
  }
}

/** Returns whether a server is serving. If `isOptional` is true, a proxy may omit the health service. */
async function checkHealth(transport: Transport, isOptional: boolean): Promise<boolean> {
  try {
    return (await createClient(Health, transport).check({})).status === Status.SERVING;
  } catch (error) {
    if (isOptional && ConnectError.from(error).code === Code.Unimplemented) return true;
    throw error;
  }
}

function reportNotServing({ findings, about }: ServerCheck, { kind }: ServiceUri): void {
  findings.problem(
    about,
    kind === "consensusClient"
      ? "the node is not serving, because it has no quorum, is stalled or is behind the network"
      : "the server's health check reports that it is not ready",
    "if it has just started, wait; otherwise pass its admin URI (insecure-mca://HOST:PORT/) to find the cause, or read its log",
  );
}

async function queryMobilecoind(_check: ServerCheck, transport: Transport): Promise<ServerState> {
  const { blockCount } = await createClient(MobilecoindAPI, transport).getLedgerInfo({});
  return { height: { subject: "mobilecoind", blockCount, advice: "check its peers and archives" } };
}

function checkClock(findings: Findings, about: string, date: string | null): void {
  const difference = date === null ? 0 : Math.abs(Date.parse(date) - Date.now());
  if (!(difference > MAX_CLOCK_DIFFERENCE_MS)) return;
  findings.problem(
    about,
    `its clock differs from this machine's by ${Math.round(difference / 1000)} seconds`,
    "enable NTP on both machines: timedatectl set-ntp true",
  );
}
