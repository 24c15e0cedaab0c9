/**
 * The facts that every server that follows the chain reports about itself. Servers only state them. Readiness probes use
 * `notReadyReason`, and the alerts and `doctor` compare the heights, so that all three describe the same server.
 */
import type { MetricsRegistry } from "../metrics.ts";

/** The part that a server plays. A process can have several, and a combined Fog server has the role of its store. */
export type ChainRole =
  | "validator"
  | "ledger-sync"
  | "distribution"
  | "watcher"
  | "explorer"
  | "wallet-service"
  | "fog-ingest"
  | "fog-view"
  | "fog-view-router"
  | "fog-ledger"
  | "fog-ledger-router";

/** A component on which a server can wait. */
export type ChainDependency =
  "validators" | "archives" | "ledger" | "watcher" | "database" | "ingest" | "stores" | "enclave";

/** A server's position on the chain. All heights are block counts. */
export interface ChainStatus {
  /** The height up to which the server's responses are complete. It never exceeds `rangeEnd`. */
  readonly servedBlocks: bigint;
  /** The height of the source that the server reads, including blocks that a sync has downloaded but deferred. */
  readonly sourceBlocks?: bigint | undefined;
  /** The network's height, if the server learns it from validators. */
  readonly networkBlocks?: bigint | undefined;
  /** The height at which the server's block range ends, or for a router, that of its last range. */
  readonly rangeEnd?: bigint | undefined;
  /** The component that keeps the server from advancing, if the server knows it. */
  readonly waitingFor?: ChainDependency | undefined;
  /** A stable camelCase code, such as `firstSync`, or undefined if the server is ready. */
  readonly notReadyReason?: string | undefined;
}

/** Returns the status of a server whose enclave does not respond, and whose other facts may therefore be outdated. */
export function blameEnclave(status: ChainStatus): ChainStatus {
  return { ...status, waitingFor: "enclave", notReadyReason: status.notReadyReason ?? "enclaveSilent" };
}

/** The metric for each fact. Each has the label `role`, and is absent while its fact is undefined. */
export const CHAIN_METRICS = {
  servedBlocks: {
    name: "chain_served_blocks",
    help: "Number of blocks for which the server's responses are complete",
  },
  sourceBlocks: {
    name: "chain_source_blocks",
    help: "Number of blocks in the ledger, database or stores that the server reads, including those that a sync has downloaded but not yet indexed. Fog ingest and Fog ledger also count the blocks that a long sync has yet to download.",
  },
  networkBlocks: {
    name: "chain_network_blocks",
    help: "Number of blocks on the network, if the server learns it from validators",
  },
  rangeEnd: {
    name: "chain_range_end_blocks",
    help: "Number of blocks at which a store's block range, or a router's last range, ends",
  },
  waitingFor: {
    name: "chain_waiting",
    help: "1 for the component that keeps the server from advancing",
    label: "component",
  },
  notReadyReason: {
    name: "chain_not_ready",
    help: "1 for the reason why the server is not ready",
    label: "reason",
  },
} as const satisfies Record<keyof ChainStatus, { name: string; help: string; label?: string }>;

/**
 * Publishes a server's status as metrics until the result is disposed. `read` is called for every scrape, so it must not
 * wait for a dependency. It returns undefined while the role has no position on the chain, as on an idle ingest server.
 */
export function reportChainStatus(
  metrics: MetricsRegistry,
  role: ChainRole,
  read: () => ChainStatus | undefined,
): Disposable {
  let isReporting = true;
  for (const fact of Object.keys(CHAIN_METRICS) as (keyof ChainStatus)[]) {
    const metric: { name: string; help: string; label?: string } = CHAIN_METRICS[fact];
    const { name, help, label } = metric;
    let published: Record<string, string> | undefined;
    metrics.gauge({
      name,
      help,
      labels: label === undefined ? ["role"] : ["role", label],
      collect(gauge) {
        // Other roles share the gauge, so remove only this role's series.
        if (published !== undefined) gauge.remove(published);
        published = undefined;
        const value = isReporting ? tryRead(read)?.[fact] : undefined;
        if (value === undefined) return;
        published = label === undefined ? { role } : { role, [label]: String(value) };
        gauge.set(published, label === undefined ? Number(value) : 1);
      },
    });
  }
  return {
    [Symbol.dispose]() {
      isReporting = false;
    },
  };
}

function tryRead(read: () => ChainStatus | undefined): ChainStatus | undefined {
  try {
    return read();
  } catch {
    // A closed or unreadable store has no position, and must not fail the scrape of the process's other metrics.
    return undefined;
  }
}
