import type { Counter, Histogram, MetricsRegistry } from "@mobilecoin-ts/service";

/** A router's metrics. Their names match the reference implementation, so its dashboards work. */
export class RouterMetrics {
  readonly #stores: Histogram<"store_uri" | "status">;
  readonly #queries: Histogram;
  readonly #retries: Counter;
  readonly #clients: Counter;

  /** @param service The metric name prefix, such as `fog_view`. */
  constructor(registry: MetricsRegistry, service: string) {
    this.#stores = registry.histogram({
      name: `${service}_router_store_query_requests`,
      help: "Store query latency in seconds",
      labels: ["store_uri", "status"],
    });
    this.#queries = registry.histogram({
      name: `${service}_router_bulk_query_requests`,
      help: "Time until all stores responded to a query, in seconds",
    });
    this.#retries = registry.counter({
      name: `${service}_router_bulk_query_retry`,
      help: "Number of query retries to stores",
    });
    this.#clients = registry.counter({
      name: `${service}_router_auth_client_requests`,
      help: "Number of handshakes started by clients",
    });
  }

  /** Records a store query. @param since The start time, from `performance.now()`. */
  store(name: string, status: string, since: number): void {
    this.#stores.observe({ store_uri: shortName(name), status }, secondsSince(since));
  }

  query(since: number): void {
    this.#queries.observe(secondsSince(since));
  }

  retry(): void {
    this.#retries.inc();
  }

  client(): void {
    this.#clients.inc();
  }
}

/**
 * Returns a store's short name. This is the first label of its host name, as in Kubernetes, or the full address if the
 * host name has no dots.
 */
function shortName(address: string): string {
  return /^(?:[^/]*:\/\/)?([^.:/]*[a-z][^.:/]*)\./i.exec(address)?.[1] ?? address;
}

function secondsSince(since: number): number {
  return (performance.now() - since) / 1000;
}
