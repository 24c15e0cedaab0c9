import { DEFAULT_BUCKETS, REFERENCE_METRICS, type ReferenceMetric } from "./reference-metrics.ts";

interface Sample {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
}

/** A server's parsed Prometheus metrics. */
export class ScrapedMetrics {
  readonly #types: ReadonlyMap<string, string>;
  readonly #samples: readonly Sample[];

  constructor(text: string) {
    this.#types = new Map(
      [...text.matchAll(/^# TYPE (\S+) (\S+)$/gm)].map(([, name = "", type = ""]) => [name, type]),
    );
    this.#samples = [...text.matchAll(/^([a-z_]\w*)(?:\{(.*)\})? \S+$/gm)].map(
      ([, name = "", labels = ""]) => ({
        name,
        labels: Object.fromEntries(
          [...labels.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)].map(([, label = "", value = ""]) => [
            label,
            value,
          ]),
        ),
      }),
    );
  }

  static async from(url: string): Promise<ScrapedMetrics> {
    return new ScrapedMetrics(await (await fetch(url)).text());
  }

  /** Returns the differences from the metrics of the corresponding reference program. */
  differences(program: keyof typeof REFERENCE_METRICS): string[] {
    const metrics: readonly ReferenceMetric[] = REFERENCE_METRICS[program];
    return metrics
      .filter(({ shownBy }) => shownBy === undefined)
      .flatMap((metric) => this.#difference(metric));
  }

  #difference({ name, type, labels, op, buckets = DEFAULT_BUCKETS }: ReferenceMetric): string[] {
    const title = op === undefined ? name : `${name} ${op}`;
    if (this.#types.get(name) !== type)
      return [`${title}: expected a ${type}, got ${this.#types.get(name) ?? "no metric"}`];
    const sampled = type === "histogram" ? `${name}_bucket` : name;
    const samples = this.#samples.filter((sample) => sample.name === sampled && sample.labels.op === op);
    const [first] = samples;
    if (first === undefined) return [`${title}: no samples`];
    const { le: _, op: __, ...others } = first.labels;
    if (String(Object.keys(others).sort()) !== String([...labels].sort())) {
      return [`${title}: expected labels ${labels}, got ${Object.keys(others)}`];
    }
    const bounds = new Set(samples.map((sample) => sample.labels.le));
    const wanted = [...buckets.map(String), "+Inf"];
    if (type !== "histogram" || String([...bounds]) === String(wanted)) return [];
    return [`${title}: expected buckets ${wanted}, got ${[...bounds]}`];
  }
}
