import { reasonOf } from "@mobilecoin-ts/runtime";
import { defaultFetch } from "@mobilecoin-ts/runtime/internal";
import { z } from "zod";
import { fetchNodeInfo } from "../validator/node-info.ts";
import { checkNodeInfo } from "./check-admin.ts";
import { checkMetrics } from "./check-metrics.ts";
import { checkTls, checkUnexpectedTls, type TlsEndpoint } from "./check-tls.ts";
import {
  BLOCKED_ADVICE,
  isBlockedStatus,
  isWebPage,
  reportTimeout,
  reportUnreachable,
  WEB_PAGE_ADVICE,
} from "./report-failure.ts";
import type { ServerCheck, ServerState } from "./server-check.ts";

const Readiness = z.object({
  is_ready: z.boolean(),
  state: z.string(),
  blocks_behind: z.string().optional(),
});
const Unhealthy = z.object({ reason: z.string() });

interface Page {
  readonly status: number;
  readonly text: string;
  readonly isHtml: boolean;
}

/** Checks a wallet service, or any other server that has a `/health` or `/metrics` endpoint. */
export async function checkHttpServer(check: ServerCheck, url: URL): Promise<ServerState> {
  const { findings, about, timeoutMs } = check;
  const useTls = url.protocol === "https:";
  const endpoint: TlsEndpoint = {
    host: url.hostname,
    port: Number(url.port || (useTls ? 443 : 80)),
    protocol: "http/1.1",
  };
  if (useTls && !(await checkTls(check, endpoint))) return {};
  const get = async (path: string): Promise<Page> => {
    const response = await defaultFetch(new URL(path, url), {
      signal: AbortSignal.timeout(timeoutMs),
      redirect: "manual",
    });
    return { status: response.status, text: await response.text(), isHtml: isWebPage(response.headers) };
  };
  let health: Page, ready: Page, metrics: Page;
  try {
    [health, ready, metrics] = await Promise.all([get("health"), get("ready"), get("metrics")]);
  } catch (error) {
    if (error instanceof DOMException && error.name === "TimeoutError") reportTimeout(check);
    else if (useTls || !(await checkUnexpectedTls(check, endpoint))) {
      // `fetch` hides the reason in the cause.
      reportUnreachable(check, reasonOf(error instanceof Error ? (error.cause ?? error) : error));
    }
    return {};
  }
  const reason = parse(Unhealthy, health)?.reason;
  for (const [path, { status, isHtml }] of Object.entries({ health, ready, metrics })) {
    if (status === 401 || isBlockedStatus(status))
      findings.skip(`${about}${path}, because access is denied (HTTP status ${status})`);
    else if (status === 200 && isHtml) findings.skip(`${about}${path}, because the response is a web page`);
  }
  const state = isServed(metrics) ? await checkServedMetrics(check, url, metrics.text, reason) : {};
  if (findings.isHealthy && reason !== undefined) {
    findings.problem(
      about,
      `the wallet service is not healthy: ${reason}`,
      "check its nodes and Fog servers",
    );
  }
  const readiness = parse(Readiness, ready);
  if (readiness !== undefined) return checkWalletService(check, readiness, state);
  if (isServed(health) || (health.status < 500 && isServed(metrics))) return state;
  if (health.status === 200)
    findings.problem(about, "the response for /health is a web page", WEB_PAGE_ADVICE);
  else if (useTls || !(await checkUnexpectedTls(check, endpoint))) {
    findings.problem(
      about,
      `the server returns status ${health.status} for /health and ${metrics.status} for /metrics`,
      isBlockedStatus(health.status)
        ? BLOCKED_ADVICE
        : "check the server's log; for a gRPC service, use its own scheme, such as fog-view://",
    );
  }
  return state;
}

/** Checks a server's metrics, together with its admin information if it is a consensus node. */
async function checkServedMetrics(
  check: ServerCheck,
  url: URL,
  metrics: string,
  stallReason: string | undefined,
): Promise<ServerState> {
  if (/^consensus_/m.test(metrics)) {
    const info = await fetchNodeInfo(url, check.timeoutMs);
    if (info !== undefined) return checkNodeInfo(check, info, metrics, url.hostname);
    check.findings.skip(`the block ids of ${check.about}, because it serves only metrics`);
  }
  return checkMetrics(check, metrics, { stallReason });
}

function isServed({ status, isHtml }: Page): boolean {
  return status === 200 && !isHtml;
}

function checkWalletService(
  { findings, about }: ServerCheck,
  { is_ready: isReady, state: syncState, blocks_behind: behind }: z.infer<typeof Readiness>,
  state: ServerState,
): ServerState {
  if (isReady) return { ...state, walletRole: "active" };
  if (syncState === "standby") {
    findings.warning(
      about,
      "the wallet service is a standby: another service holds the lease on its store",
      "send requests to the active service; if this one was active, it lost its lease, and its log gives the reason",
    );
    return { walletRole: "standby" };
  }
  if (syncState === "database_unreachable") {
    findings.problem(
      about,
      "the wallet service cannot reach its database or write to it, so it does not hold the lease on its store",
      "its log gives the reason; check the database from the service's machine: mobilecoin doctor $MC_WALLET_DATABASE_URL",
    );
    return {};
  }
  if (syncState === "writes_lost") {
    findings.problem(
      about,
      "the wallet service has stopped, because its database lost writes in a failover or restore",
      "see: mobilecoin wallet-service accept-lost-writes --help",
    );
    return {};
  }
  const causes: Readonly<Record<string, string>> = {
    starting: "it is starting, or the network has not responded yet",
    unreachable: "the network has stopped responding",
    ledgerBehind: `its ledger or Fog is ${behind} blocks behind the network`,
    ledgerMismatch: "its ledger or wallet database belongs to a different chain than the network",
    storeUnavailable: "it cannot write to its database, for example because the disk is full",
    scanning: `it has ${behind} blocks left to scan`,
  };
  if (findings.isHealthy) {
    findings.problem(
      about,
      `the wallet service is not synced: ${causes[syncState] ?? syncState}`,
      "after a start, an import or a rescan, wait for it to catch up; otherwise check its nodes, archives and Fog servers",
    );
  }
  return { walletRole: "active", isUnready: true };
}

function parse<T>(schema: z.ZodType<T>, { text }: Page): T | undefined {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
