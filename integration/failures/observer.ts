/** Shows a failure as an operator sees it: through the shipped alert rules and through `mobilecoin doctor`. */

import { execFile, spawnSync } from "node:child_process";
import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { z } from "zod";
import { toYaml } from "../../deploy/yaml.ts";
import { mobilecoin } from "../../testkit/cli/mobilecoin.ts";

const RULES = fileURLToPath(new URL("../../deploy/monitoring/alerts.yaml", import.meta.url));
const SCRAPE_TIMEOUT_MS = 20_000;

/** Returns whether `promtool`, which evaluates the alert rules, is installed. */
export function hasPromtool(): boolean {
  return spawnSync("promtool", ["--version"]).status === 0;
}

/** A server that Prometheus scrapes. */
export interface Target {
  readonly job: string;
  /** The URL of the metrics. */
  readonly url: string;
}

/** The value of each series at one scrape, and the number of simulated minutes for which it holds. */
interface Period {
  readonly samples: ReadonlyMap<string, string>;
  readonly minutes: number;
}

/** Evaluates the shipped alert rules on metrics from running servers, in simulated time. */
export class AlertObserver {
  readonly #targets: readonly Target[];
  readonly #history: Period[] = [];

  constructor(targets: readonly Target[]) {
    this.#targets = targets;
  }

  /**
   * Scrapes every target, lets the values hold for `minutes` after those of earlier calls, and returns the names of the
   * alerts that are then firing. A target that does not respond has `up == 0`.
   */
  async firingAfter(minutes: number): Promise<string[]> {
    this.#history.push({ samples: new Map((await Promise.all(this.#targets.map(scrape))).flat()), minutes });
    await using directory = await mkdtempDisposable(join(tmpdir(), "alerts-"));
    const file = join(directory.path, "test.yaml");
    await writeFile(file, toYaml(expectNoAlert(this.#history)));
    // promtool can only compare a query with an expected result, so read the firing alerts from its list of differences.
    const { failed, output } = await promtool("test", "rules", file);
    const names = [...output.matchAll(/alertname="(\w+)"/g)].map(([, name = ""]) => name);
    if (failed && names.length === 0) throw new Error(`promtool failed:\n${output}`);
    return [...new Set(names)].sort();
  }
}

async function scrape({ job, url }: Target): Promise<[series: string, value: string][]> {
  const labels = `network="test",job="${job}",instance="${url}"`;
  const text = await fetch(url, { signal: AbortSignal.timeout(SCRAPE_TIMEOUT_MS) }).then(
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
      `${name}{${labels}${own ? `,${own}` : ""}}`,
      value,
    ]),
  ];
}

/** Returns a promtool test with one sample per minute, which expects no alert at the end of the history. */
function expectNoAlert(history: readonly Period[]): object {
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
            expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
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

/** Runs `mobilecoin doctor` and returns one line for each finding: `KIND: SUBJECT: DESCRIPTION`. */
export async function doctorFindings(...words: string[]): Promise<string[]> {
  const { status, out, err } = await mobilecoin(["doctor", ...words, "--json"]);
  if (out === "") throw new Error(`doctor exited with status ${status}:\n${err}`);
  return DoctorReport.parse(JSON.parse(out)).findings.map(
    ({ kind, about, what }) => `${kind}: ${about}: ${what}`,
  );
}
