/** Renders the Helm chart. The output of each directory of templates becomes one file in `deploy/kubernetes`. */
import { execFileSync, spawnSync } from "node:child_process";
import { devNull } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import { toYaml } from "./yaml.ts";

export const CHART = join(import.meta.dirname, "helm");
/** The names of the chart's example values, and of the directories with their output. */
export const EXAMPLES = ["simulated", "sgx"];
/** The glob pattern that matches the rendered files. */
export const RENDERED = "deploy/kubernetes/*/*.yaml";

/** Returns whether the first `helm` on the `PATH` is Helm 4. */
export function hasHelm(): boolean {
  const { stdout } = spawnSync("helm", ["version", "--short", "--kubeconfig", devNull]);
  return /^v?4\./.test(String(stdout));
}

/**
 * Renders an example, or else the defaults, without contacting a cluster, and returns the objects keyed by file name.
 *
 * @throws Error with Helm's message if the chart rejects the values.
 */
export function renderChart(
  example: string | undefined,
  overrides: object,
  chart = CHART,
): ReadonlyMap<string, readonly object[]> {
  const target = ["--namespace", "mobilecoin", "--kube-version", "1.29.0", "--kubeconfig", devNull];
  const base = example === undefined ? [] : ["--values", join(chart, "examples", `${example}.yaml`)];
  const values = [...base, "--values", "-"];
  const output = execFileSync("helm", ["template", "mobilecoin", chart, ...target, ...values], {
    input: JSON.stringify(overrides),
    encoding: "utf8",
    stdio: "pipe",
  });
  const files = new Map<string, object[]>();
  for (const document of output.split(/^---\n/m).slice(1)) {
    const [, directory] = /^# Source: mobilecoin\/templates\/([^/\n]+)\//.exec(document) ?? [];
    if (directory === undefined) throw new Error(`move this template into a directory:\n${document}`);
    const name = `${directory}.yaml`;
    files.set(name, [...(files.get(name) ?? []), parse(document)]);
  }
  return files;
}

/** Returns the contents of every rendered file, keyed by its path in the repository. */
export function renderedFiles(): ReadonlyMap<string, string> {
  return new Map(
    EXAMPLES.flatMap((example) =>
      [...renderChart(example, { renderNamespace: true })].map(([name, objects]) => [
        `deploy/kubernetes/${example}/${name}`,
        `# Rendered from deploy/helm by \`npm run generate\`. Do not edit.\n${toYaml(...objects)}`,
      ]),
    ),
  );
}
