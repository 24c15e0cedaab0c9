import type { Counter, Gauge, Histogram, MetricsRegistry } from "./metrics.ts";

/** The operation names of a metric group, by metric type. Each name is a value of the `op` label. */
export interface OpNames {
  readonly gauge: string;
  readonly counter: string;
  readonly duration: string;
}

/**
 * A group of metrics distinguished by an `op` label, as the reference's dashboards expect: the gauge `GROUP_gauge`, the
 * counter `GROUP`, and the histogram `GROUP_duration` in seconds.
 */
export class OpMetrics<Names extends OpNames> {
  readonly #gauges: Gauge<"op">;
  readonly #counters: Counter<"op">;
  readonly #durations: Histogram<"op">;

  /**
   * @param subject the name to use in help texts, such as `Fog ledger`.
   * @param gaugeHelp the gauge's help text, which explains its operations.
   */
  constructor(registry: MetricsRegistry, group: string, subject: string, gaugeHelp: string) {
    const labels = ["op"] as const;
    this.#gauges = registry.gauge({
      name: `${group}_gauge`,
      help: gaugeHelp,
      labels,
    });
    this.#counters = registry.counter({
      name: group,
      help: `Event counts for ${subject}, by operation`,
      labels,
    });
    this.#durations = registry.histogram({
      name: `${group}_duration`,
      help: `Operation duration for ${subject}, in seconds`,
      labels,
    });
  }

  gauge(op: Names["gauge"], value: number): void {
    this.#gauges.set({ op }, value);
  }

  count(op: Names["counter"], by = 1): void {
    this.#counters.inc({ op }, by);
  }

  /** Runs `work` and records its duration, unless it fails. */
  async time<T>(op: Names["duration"], work: () => Promise<T>): Promise<T> {
    const started = performance.now();
    const result = await work();
    this.#durations.observe({ op }, (performance.now() - started) / 1000);
    return result;
  }
}
