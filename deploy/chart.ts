/** Renders the Helm chart for tests and simulations. */
import { execFileSync, spawnSync } from "node:child_process";
import { type DisposableTempDir, mkdtempDisposableSync } from "node:fs";
import { devNull, tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";

export const CHART = join(import.meta.dirname, "helm");
/** The names of the chart's example values that enable every workload. */
export const EXAMPLES = ["simulated", "sgx"];

/** The options that make `helm template` independent of any cluster. */
export const OFFLINE_OPTIONS = ["--kube-version", "1.29.0", "--kubeconfig", devNull];

/** Returns whether the first `helm` on the `PATH` is Helm 4. */
export function hasHelm(): boolean {
  const { stdout } = spawnSync("helm", ["version", "--short", "--kubeconfig", devNull]);
  return /^v?4\./.test(String(stdout));
}

/**
 * Renders an example, or else the defaults, without contacting a cluster, and returns the objects keyed by the
 * directory of their template.
 *
 * @throws Error with Helm's message if the chart rejects the values.
 */
export function renderChart(
  example: string | undefined,
  overrides: object,
  chart = CHART,
): ReadonlyMap<string, readonly object[]> {
  const output = runTemplate(chart, example, overrides);
  const directories = new Map<string, object[]>();
  for (const document of output.split(/^---\n/m).slice(1)) {
    const [, directory] = /^# Source: mobilecoin\/templates\/([^/\n]+)\//.exec(document) ?? [];
    if (directory === undefined) throw new Error(`move this template into a directory:\n${document}`);
    directories.set(directory, [...(directories.get(directory) ?? []), parse(document)]);
  }
  return directories;
}

/**
 * Renders an example with its Namespace, and returns the temporary directory that holds the files.
 *
 * @throws Error with Helm's message if the chart rejects the values.
 */
export function writeExample(example: string, chart = CHART): DisposableTempDir {
  const directory = mkdtempDisposableSync(join(tmpdir(), "rendered-chart-"));
  try {
    runTemplate(chart, example, { renderNamespace: true }, ["--output-dir", directory.path]);
    return directory;
  } catch (error) {
    directory.remove();
    throw error;
  }
}

function runTemplate(
  chart: string,
  example: string | undefined,
  overrides: object,
  options: readonly string[] = [],
): string {
  const command = ["template", "mobilecoin", chart, "--namespace", "mobilecoin", ...OFFLINE_OPTIONS];
  const base = example === undefined ? [] : ["--values", join(chart, "examples", `${example}.yaml`)];
  return execFileSync("helm", [...command, ...base, "--values", "-", ...options], {
    input: JSON.stringify(overrides),
    encoding: "utf8",
    stdio: "pipe",
  });
}
