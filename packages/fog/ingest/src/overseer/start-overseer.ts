import { type Document, formatJson } from "@mobilecoin-ts/documents";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { reasonOf } from "@mobilecoin-ts/runtime";
import {
  type HttpAnswer,
  type HttpPages,
  type Logger,
  MetricsRegistry,
  metricsAnswer,
  OpMetrics,
  PeriodicTask,
  silentLogger,
  startHttpPages,
  textAnswer,
} from "@mobilecoin-ts/service";
import { guardAdminPages, NO_ADMIN_TOKEN } from "@mobilecoin-ts/service/internal";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { IngestControllerMode, type IngestSummary } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { IngestClient } from "../client/ingest-client.ts";
import { Overseer } from "./overseer.ts";

export interface OverseerServerOptions {
  /** The host to listen on for operator requests. */
  readonly host: string;
  /** The port to listen on. Use 0 to pick a free port. */
  readonly port: number;
  /** The URIs of all servers in the cluster. */
  readonly ingestClusterUris: readonly ServiceUri[];
  /** The cluster's token, which the overseer sends to the servers, and requires for `/enable` and `/disable`. */
  readonly adminToken?: string | undefined;
  /** The recovery database. The caller is responsible for closing it. */
  readonly database: RecoveryDatabase;
  /** The interval between cluster checks. Defaults to 5 s. */
  readonly intervalMs?: number;
  readonly logger?: Logger;
  readonly metrics?: MetricsRegistry;
}

/**
 * Starts an overseer, initially disabled, and returns its HTTP server (06 section 2.12). @throws ServiceError `Listen`
 */
export async function startOverseer(options: OverseerServerOptions): Promise<HttpPages> {
  const { host, port, adminToken, database, intervalMs = 5_000, logger = silentLogger } = options;
  const { metrics = new MetricsRegistry() } = options;
  await using parts = new AsyncDisposableStack();
  const stopping = new AbortController();
  // A server that requires a token rejects this placeholder at the first poll, instead of during a failover.
  const sentToken = adminToken === undefined || adminToken === NO_ADMIN_TOKEN ? "none" : adminToken;
  const clients = (retrySeconds: number) =>
    options.ingestClusterUris.map((uri) =>
      parts.use(new IngestClient(uri, { retrySeconds, adminToken: sentToken, signal: stopping.signal })),
    );
  const overseer = new Overseer({
    servers: clients(10),
    database,
    metrics: new OpMetrics(
      metrics,
      "fog_overseer",
      "the Fog overseer",
      "The cluster's `active_node_count`, `idle_node_count`, `ingress_key_count` and `egress_key_count`",
    ),
    logger,
  });
  metrics.gauge({
    name: "fog_overseer_enabled",
    help: "1 if automatic failover is enabled, and 0 otherwise.",
    collect: (gauge) => gauge.set(overseer.isEnabled ? 1 : 0),
  });
  const watched = clients(0);
  parts.use(
    new PeriodicTask(async () => (overseer.isEnabled ? await overseer.look() : undefined), {
      name: "overseer",
      intervalMs,
      startDelayed: true,
      logger,
    }),
  );
  parts.defer(() => stopping.abort());

  const switched = async (isEnabled: boolean): Promise<HttpAnswer> => {
    const word = isEnabled ? "enabled" : "disabled";
    const wasSo = overseer.isEnabled === isEnabled;
    overseer.isEnabled = isEnabled;
    logger.info(`the overseer is ${word}`);
    return textAnswer(200, `Fog Overseer was ${wasSo ? "already" : "successfully"} ${word}`);
  };
  const pages = parts.use(
    await startHttpPages({
      host,
      port,
      logger,
      pages: guardAdminPages(host, adminToken, {
        "POST /enable": () => switched(true),
        "POST /disable": () => switched(false),
        "GET /status": async () =>
          textAnswer(200, `Fog Overseer is ${overseer.isEnabled ? "enabled" : "disabled"}.`),
        "GET /metrics": async () => metricsAnswer(await metrics.text()),
        "GET /ingest_summaries": async () => ({
          status: 200,
          type: "application/json",
          body: await describeServers(watched),
        }),
      }),
      onFailure(error) {
        logger.error({ err: error }, "overseer HTTP request failed");
        return textAnswer(500, "The request failed. See the overseer's log for details.\n");
      },
    }),
  );
  const all = parts.move();
  const close = () => all.disposeAsync();
  return { port: pages.port, url: pages.url, close, [Symbol.asyncDispose]: close };
}

async function describeServers(servers: readonly IngestClient[]): Promise<string> {
  const summaries = await Promise.all(
    servers.map(async (server): Promise<[string, Document]> => {
      try {
        return [server.uri.href, new Map([["Ok", describeSummary(await server.status())]])];
      } catch (error) {
        const reason = reasonOf(error);
        const text = `Unable to retrieve ingest summary for node with URI '${server.uri}': ${reason}`;
        return [server.uri.href, new Map([["Err", text]])];
      }
    }),
  );
  return formatJson(new Map([["ingest_summaries", new Map(summaries)]]));
}

function describeSummary(summary: IngestSummary): Document {
  return new Map<string, Document>([
    ["ingest_controller_mode", summary.mode === IngestControllerMode.Active ? "ACTIVE" : "IDLE"],
    ["next_block_index", summary.nextBlockIndex],
    ["pubkey_expiry_window", summary.pubkeyExpiryWindow],
    ["ingress_pubkey", summary.ingressPubkey?.data ?? new Uint8Array(0)],
    ["egress_pubkey", summary.egressPubkey],
    ["kex_rng_version", summary.kexRngVersion],
    ["peers", summary.peers],
    ["ingest_invocation_id", summary.ingestInvocationId],
  ]);
}
