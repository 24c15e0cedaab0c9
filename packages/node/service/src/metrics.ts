import { VERSION } from "@mobilecoin-ts/runtime/version";
import {
  type Counter,
  collectDefaultMetrics,
  type Gauge,
  type Histogram,
  Counter as PromCounter,
  Gauge as PromGauge,
  Histogram as PromHistogram,
  Registry,
} from "prom-client";
import { listExpiries, trackExtraAuthorities } from "./certificates/expiry.ts";
import { countOpenFiles, openFileLimit } from "./resources/open-files.ts";

export type { Counter, Gauge, Histogram };

export interface MetricOptions<Label extends string = string> {
  readonly name: string;
  /** The text of the metric's entry in docs/reference/metrics.md, whose generator needs the options as a literal. */
  readonly help: string;
  readonly labels?: readonly Label[];
}

export interface GaugeOptions<Label extends string = string> extends MetricOptions<Label> {
  /** Called before the metrics are read, to set the current value. */
  readonly collect?: (gauge: Gauge<Label>) => void;
}

export interface HistogramOptions<Label extends string = string> extends MetricOptions<Label> {
  /** The upper bounds of the buckets, in ascending order. */
  readonly buckets?: readonly number[];
}

export interface MetricsOptions {
  /**
   * The name of the equivalent reference binary, with underscores, such as `consensus_service`. Metrics shared by all
   * listeners use this name.
   */
  readonly program?: string;
  /** Enables `mobilecoin_build_info`, certificate expiry dates, and prom-client's default process metrics. */
  readonly processMetrics?: boolean;
  /** The labels added to every metric, such as the node's name. */
  readonly labels?: Readonly<Record<string, string>>;
}

/**
 * The metrics of one service. Each service has its own registry, so that several nodes can run in one process.
 * Requesting a metric with an existing name returns the existing metric, and all of its `collect` functions are called.
 */
export class MetricsRegistry {
  readonly #registry = new Registry();
  readonly #metrics = new Map<string, PromCounter | PromGauge | PromHistogram>();
  readonly #collectors = new Map<string, (() => void)[]>();

  /** See `MetricsOptions`. */
  readonly program: string | undefined;

  constructor(options: MetricsOptions = {}) {
    this.program = options.program;
    if (options.labels !== undefined) this.#registry.setDefaultLabels({ ...options.labels });
    if (options.processMetrics === true) this.#addProcessMetrics();
  }

  #addProcessMetrics(): void {
    collectDefaultMetrics({ register: this.#registry });
    this.gauge({
      name: "mobilecoin_build_info",
      help: "Always 1. The label has the version of mobilecoin-ts.",
      labels: ["version"],
    }).set({ version: VERSION }, 1);
    trackExtraAuthorities();
    this.gauge({
      name: "certificate_expiry_timestamp_seconds",
      help: "Unix time at which a certificate in use, or a part of the attestation collateral, expires. `source` is the file or the part, and `kind` is `report_chain`, `tls_server`, `tls_client`, `ca` or `attestation_collateral`. A chain reports its earliest expiry. A file of CAs reports the earliest among those that have verified a connection since startup, so that unused roots raise no alert, or its latest until one has.",
      labels: ["kind", "source"],
      collect(gauge) {
        gauge.reset();
        for (const { kind, source, expiresAt } of listExpiries())
          gauge.set({ kind, source }, expiresAt / 1000);
      },
    });
    if (openFileLimit() === undefined) return;
    // Replace two of the defaults, which miss changes to the limit and go stale when no descriptor is available.
    const openFiles = () => {
      const count = countOpenFiles();
      return count === "exhausted" ? openFileLimit() : count;
    };
    for (const name of ["process_open_fds", "process_max_fds"]) this.#registry.removeSingleMetric(name);
    this.gauge({
      name: "process_open_fds",
      help: "Number of open file descriptors. Only Linux has this metric.",
      collect: (gauge) => gauge.set(openFiles() ?? Number.NaN),
    });
    this.gauge({
      name: "process_max_fds",
      help: "Maximum number of open file descriptors. Only Linux has this metric.",
      collect: (gauge) => gauge.set(openFileLimit() ?? Number.NaN),
    });
  }

  counter<Label extends string>(options: MetricOptions<Label>): Counter<Label> {
    const known = this.#metrics.get(options.name);
    if (known instanceof PromCounter) return known as Counter<Label>;
    const created = new PromCounter<Label>(this.#base(options));
    this.#metrics.set(options.name, created);
    return created;
  }

  gauge<Label extends string>(options: GaugeOptions<Label>): Gauge<Label> {
    const { collect } = options;
    const known = this.#metrics.get(options.name);
    const collectors = this.#collectors.get(options.name) ?? [];
    this.#collectors.set(options.name, collectors);
    const gauge: Gauge<Label> =
      known instanceof PromGauge
        ? (known as Gauge<Label>)
        : new PromGauge<Label>({
            ...this.#base(options),
            collect: () => {
              for (const run of collectors) run();
            },
          });
    this.#metrics.set(options.name, gauge);
    if (collect !== undefined) collectors.push(() => collect(gauge));
    return gauge;
  }

  histogram<Label extends string>(options: HistogramOptions<Label>): Histogram<Label> {
    const known = this.#metrics.get(options.name);
    if (known instanceof PromHistogram) return known as Histogram<Label>;
    const { buckets } = options;
    const created = new PromHistogram<Label>({
      ...this.#base(options),
      ...(buckets === undefined ? {} : { buckets: [...buckets] }),
    });
    this.#metrics.set(options.name, created);
    return created;
  }

  /** Returns all metrics in the Prometheus text format. */
  text(): Promise<string> {
    return this.#registry.metrics();
  }

  #base<Label extends string>(options: MetricOptions<Label>) {
    return {
      name: options.name,
      help: options.help,
      labelNames: [...(options.labels ?? [])],
      registers: [this.#registry],
    };
  }
}
