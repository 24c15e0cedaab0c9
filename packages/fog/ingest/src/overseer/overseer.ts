import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { isOutstanding } from "@mobilecoin-ts/recovery/internal";
import { reasonOf, retry } from "@mobilecoin-ts/runtime";
import { fixedDelays, type Logger, type OpMetrics } from "@mobilecoin-ts/service";
import { IngestControllerMode, type IngestSummary } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import type { IngestClient } from "../client/ingest-client.ts";

/** The reason that a failover failed. The names follow the protocol (06 section 3). */
type OverseerErrorCode =
  | "UnresponsiveNodeError"
  | "ReportLostKey"
  | "SetNewKey"
  | "ActivateNode"
  | "UnknownOutstandingKey"
  | "MultipleInactiveOutstandingKeys";

class OverseerError extends Error {
  readonly code: OverseerErrorCode;

  constructor(code: OverseerErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.name = "OverseerError";
    this.code = code;
  }
}

type OverseerMetrics = OpMetrics<{
  readonly gauge: "ingress_key_count" | "egress_key_count" | "active_node_count" | "idle_node_count";
  readonly counter: "unresponsive_node_count";
  readonly duration: never;
}>;

export interface OverseerOptions {
  /** Clients for all servers in the cluster. */
  readonly servers: readonly IngestClient[];
  readonly database: RecoveryDatabase;
  readonly metrics: OverseerMetrics;
  readonly logger: Logger;
}

interface Node {
  readonly server: IngestClient;
  readonly summary: IngestSummary;
}

/** One attempt plus three retries. */
const ATTEMPTS = { delays: fixedDelays(200), maxAttempts: 4, jitter: false };

/** Keeps one server in a cluster active (06 section 2.12). Run exactly one overseer per cluster. */
export class Overseer {
  readonly #options: OverseerOptions;
  /** The ingress keys, in hex, that this cluster has held. Any other key may belong to a second cluster. */
  readonly #seenKeys = new Set<string>();
  /** Whether automatic failover is enabled. Operators disable it during manual maintenance. */
  isEnabled = false;

  constructor(options: OverseerOptions) {
    this.#options = options;
  }

  /** Checks the cluster once, and activates a server if all servers respond and none is active. Never throws. */
  async look(): Promise<void> {
    const { logger, metrics } = this.#options;
    let nodes: Node[];
    try {
      nodes = await this.#nodes();
    } catch (error) {
      // The unresponsive server may be the active one.
      logger.error({ err: error }, "Encountered an error while retrieving ingest summaries");
      metrics.count("unresponsive_node_count");
      return;
    }
    for (const { summary } of nodes) this.#seenKeys.add(bytesToHex(dataOf(summary)));
    const active = nodes.filter(({ summary }) => summary.mode === IngestControllerMode.Active);
    metrics.gauge(
      "ingress_key_count",
      distinct(nodes, ({ ingressPubkey }) => ingressPubkey?.data),
    );
    metrics.gauge(
      "egress_key_count",
      distinct(nodes, ({ egressPubkey }) => egressPubkey),
    );
    metrics.gauge("active_node_count", active.length);
    metrics.gauge("idle_node_count", nodes.length - active.length);
    if (active.length > 1) {
      const names = active.map(({ server }) => String(server.uri));
      logger.error(
        { active: names },
        "MultipleActiveNodes: more than one server is active; stop all but one",
      );
    }
    if (active.length > 0 || !this.isEnabled) return;
    logger.warn(
      "There are currently no active nodes in the Fog Ingest cluster. Initiating automatic failover",
    );
    try {
      await this.#failOver(nodes);
      logger.info("Automatic failover completed successfully");
    } catch (error) {
      logger.error({ err: error }, "Automatic failover failed");
    }
  }

  #nodes(): Promise<Node[]> {
    return Promise.all(
      this.#options.servers.map(async (server) => {
        try {
          return { server, summary: await server.status() };
        } catch (cause) {
          const reason = `cannot get the status of ${server.uri}: failover is blocked until it responds or is removed from the cluster`;
          throw new OverseerError("UnresponsiveNodeError", reason, cause);
        }
      }),
    );
  }

  async #failOver(nodes: readonly Node[]): Promise<void> {
    const { logger, database } = this.#options;
    const [record, ...others] = (await database.ingressKeyRecords({ includeRetired: true })).filter(
      isOutstanding,
    );
    if (others.length > 0) {
      this.isEnabled = false;
      throw new OverseerError(
        "MultipleInactiveOutstandingKeys",
        `${others.length + 1} ingress keys have unscanned blocks, but no server is active. The overseer is now disabled: for each key, activate the server that holds it or report it lost, then enable the overseer`,
      );
    }
    if (record === undefined) return this.#beginAnew();
    const key = record.ingressPublicKey;
    const holder = nodes.find(({ summary }) => bytesToHex(dataOf(summary)) === bytesToHex(key));
    if (holder !== undefined) return this.#activate(holder.server, 1);
    const isPublished = record.publicKeyExpiry > record.startBlock;
    if (isPublished && !this.#seenKeys.has(bytesToHex(key))) {
      this.isEnabled = false;
      throw new OverseerError(
        "UnknownOutstandingKey",
        `the overseer has never seen the published ingress key ${bytesToHex(key)} in this cluster, so another cluster may be using it. The overseer is now disabled: restart it with that cluster's URIs, or report the key lost and enable the overseer`,
      );
    }
    logger.warn({ key: bytesToHex(key) }, "Could not find a node that has the inactive outstanding key");
    // The server that accepts the report has a current ledger.
    await this.#beginAnew([await this.#reportLost(key)]);
  }

  /** Reports a key as lost through the first server that accepts it, because only a server knows the network's height. */
  async #reportLost(key: Uint8Array): Promise<IngestClient> {
    let failure: unknown;
    for (const server of this.#options.servers) {
      try {
        await server.reportLostIngressKey(key);
        return server;
      } catch (error) {
        failure = error;
      }
    }
    throw new OverseerError(
      "ReportLostKey",
      `cannot report the ingress key as lost: ${reasonOf(failure)}`,
      failure,
    );
  }

  /** Generates new keys on the first server that accepts the request, then activates that server. */
  async #beginAnew(servers = this.#options.servers): Promise<void> {
    let failure: unknown;
    for (const server of servers) {
      try {
        const what = `cannot generate new keys on ${server.uri}`;
        await attempted("SetNewKey", what, ATTEMPTS.maxAttempts, () => server.newKeys());
      } catch (error) {
        failure = error;
        continue;
      }
      return this.#activate(server, ATTEMPTS.maxAttempts);
    }
    throw new OverseerError("SetNewKey", "cannot generate new keys on any server", failure);
  }

  async #activate(server: IngestClient, attempts: number): Promise<void> {
    await attempted("ActivateNode", `cannot activate ${server.uri}`, attempts, () => server.activate());
    this.#options.logger.info({ server: String(server.uri) }, "server activated");
  }
}

async function attempted(
  code: OverseerErrorCode,
  what: string,
  maxAttempts: number,
  work: () => Promise<unknown>,
): Promise<void> {
  try {
    await retry(work, { ...ATTEMPTS, maxAttempts });
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : "unknown";
    throw new OverseerError(code, `${what}: ${why}`, cause);
  }
}

function dataOf({ ingressPubkey }: IngestSummary): Uint8Array {
  return ingressPubkey?.data ?? new Uint8Array(0);
}

function distinct(nodes: readonly Node[], keyOf: (summary: IngestSummary) => Uint8Array | undefined): number {
  return new Set(nodes.map(({ summary }) => bytesToHex(keyOf(summary) ?? new Uint8Array(0)))).size;
}
