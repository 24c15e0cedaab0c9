/** Shows a failure as an operator sees it: through the shipped alert rules and through `mobilecoin doctor`. */

import { execFile, spawnSync } from "node:child_process";
import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { z } from "zod";
import { toYaml } from "../../../deploy/yaml.ts";
import { mobilecoin } from "../cli/mobilecoin.ts";

const RULES = fileURLToPath(new URL("../../../deploy/monitoring/alerts.yaml", import.meta.url));
const SCRAPE_TIMEOUT_MS = 20_000;

/** Returns whether `promtool`, which evaluates the alert rules, is installed. */
export function hasPromtool(): boolean {
  return spawnSync("promtool", ["--version"]).status === 0;
}

/** A server that Prometheus scrapes. */
export interface Target {
  readonly job: string;
  /** The `network` label. The rules compare only servers of the same network. Default: `test`. */
  readonly network?: string;
  /** The URL of the metrics. */
  readonly url: string;
  /** The names of additional target labels. As in Prometheus, a server's label of such a name becomes `exported_NAME`. */
  readonly extraLabels?: readonly string[];
}

/** The value of each series at one scrape, and the number of simulated minutes for which it holds. */
interface Period {
  readonly samples: ReadonlyMap<string, string>;
  readonly minutes: number;
}

/** An alert that is firing. */
export interface FiringAlert {
  readonly name: string;
  readonly network: string | undefined;
  /** The metrics URL of the server, or undefined if the alert is about the whole network. */
  readonly instance: string | undefined;
  /** The component in the server's latest `chain_waiting` metric. */
  readonly waitingFor: string | undefined;
}

/** Evaluates the shipped alert rules on metrics from running servers, in simulated time. */
export class AlertObserver {
  readonly #targets: readonly Target[];
  readonly #scrapeTimeoutMs: number;
  readonly #history: Period[] = [];

  constructor(targets: readonly Target[], scrapeTimeoutMs = SCRAPE_TIMEOUT_MS) {
    this.#targets = targets;
    this.#scrapeTimeoutMs = scrapeTimeoutMs;
  }

  /**
   * Scrapes every target, and lets the values hold for `minutes` after those of earlier calls. A target that does not
   * respond has `up == 0`.
   */
  async record(minutes: number): Promise<void> {
    const scrapes = await Promise.all(this.#targets.map((target) => scrape(target, this.#scrapeTimeoutMs)));
    this.#history.push({ samples: new Map(scrapes.flat()), minutes });
  }

  /** Calls `record`, and returns the names of the alerts that are then firing. */
  async firingAfter(minutes: number): Promise<string[]> {
    await this.record(minutes);
    return [...new Set((await this.listFiring()).map(({ name }) => name))].sort();
  }

  /** Returns the alerts that fired at any time in the last `minutes` of the recorded history. */
  async listFiring(minutes = 1): Promise<FiringAlert[]> {
    await using directory = await mkdtempDisposable(join(tmpdir(), "alerts-"));
    const file = join(directory.path, "test.yaml");
    await writeFile(file, toYaml(expectNoAlert(this.#history, minutes)));
    // promtool can only compare a query with an expected result, so read the firing alerts from its list of differences.
    const { failed, output } = await promtool("test", "rules", file);
    const labelSets = new Set(output.match(/\{alertname="[^}]*\}/g));
    if (failed && labelSets.size === 0) throw new Error(`promtool failed:\n${output}`);
    const latest = [...(this.#history.at(-1)?.samples.keys() ?? [])];
    const waiting = latest.filter((series) => series.startsWith("chain_waiting{"));
    return [...labelSets].map((labels) => {
      const isSameServer = (series: string) =>
        ["instance", "role"].every((name) => readLabel(series, name) === readLabel(labels, name));
      return {
        name: readLabel(labels, "alertname") ?? "",
        network: readLabel(labels, "network"),
        instance: readLabel(labels, "instance"),
        waitingFor: readLabel(waiting.find(isSameServer) ?? "", "component"),
      };
    });
  }
}

function readLabel(series: string, name: string): string | undefined {
  return new RegExp(`\\b${name}="([^"]*)"`).exec(series)?.[1];
}

async function scrape(
  { job, url, network = "test", extraLabels = [] }: Target,
  timeoutMs: number,
): Promise<[series: string, value: string][]> {
  const labels = `network="${network}",job="${job}",instance="${url}"${extraLabels.map((name) => `,${name}="target"`).join("")}`;
  const rename = (own: string) =>
    own.replace(/\w+(?==")/g, (name) => (extraLabels.includes(name) ? `exported_${name}` : name));
  const text = await fetch(url, { signal: AbortSignal.timeout(timeoutMs) }).then(
    (response) => (response.ok ? response.text() : undefined),
    () => undefined,
  );
  if (text === undefined) return [[`up{${labels}}`, "0"]];
  const samples = [...text.matchAll(/^([a-z_]\w*)(?:\{(.*)\})? (\S+)$/gm)].filter(([, , , value]) =>
    Number.isFinite(Number(value)),
  );
  return [
    [`up{${labels}}`, "1"],
    ...samples.map(([, name, own, value = ""]): [string, string] => [
      `${name}{${labels}${own ? `,${rename(own)}` : ""}}`,
      value,
    ]),
  ];
}

/** Returns a promtool test with one sample per minute, which expects no alert in the last `lastMinutes`. */
function expectNoAlert(history: readonly Period[], lastMinutes: number): object {
  const allSeries = new Set(history.flatMap(({ samples }) => [...samples.keys()]));
  const valuesOf = (series: string) =>
    history.flatMap(({ samples, minutes }) => Array<string>(minutes).fill(samples.get(series) ?? "stale"));
  const end = history.reduce((sum, { minutes }) => sum + minutes, 0) - 1;
  return {
    rule_files: [RULES],
    evaluation_interval: "1m",
    tests: [
      {
        interval: "1m",
        input_series: [...allSeries].map((series) => ({ series, values: valuesOf(series).join(" ") })),
        promql_expr_test: [
          {
            expr: `count by (alertname, network, instance, role) (last_over_time(ALERTS{alertstate="firing"}[${lastMinutes * 60 - 1}s]))`,
            eval_time: `${end}m`,
            exp_samples: [],
          },
        ],
      },
    ],
  };
}

function promtool(...args: string[]): Promise<{ failed: boolean; output: string }> {
  return new Promise((resolve) => {
    execFile("promtool", args, (error, stdout, stderr) =>
      resolve({ failed: error !== null, output: `${stdout}${stderr}${error?.message ?? ""}` }),
    );
  });
}

const DoctorReport = z.object({
  findings: z.array(z.object({ kind: z.enum(["problem", "warning"]), about: z.string(), what: z.string() })),
});

/** Runs `mobilecoin doctor` and returns its exit status and its findings. */
export async function runDoctor(
  ...words: string[]
): Promise<z.infer<typeof DoctorReport> & { status: number | null }> {
  const { status, out, err } = await mobilecoin(["doctor", ...words, "--json"]);
  if (out === "") throw new Error(`doctor exited with status ${status}:\n${err}`);
  return { status, findings: DoctorReport.parse(JSON.parse(out)).findings };
}

/** Runs `mobilecoin doctor` and returns one line for each finding: `KIND: SUBJECT: DESCRIPTION`. */
export async function doctorFindings(...words: string[]): Promise<string[]> {
  const { findings } = await runDoctor(...words);
  return findings.map(({ kind, about, what }) => `${kind}: ${about}: ${what}`);
}
