import { manifests } from "./kubernetes/manifests.ts";
import { EXAMPLES } from "./kubernetes/settings.ts";
import { monitoringFiles } from "./monitoring/files.ts";
import { referencePage } from "./reference/page.ts";
import { systemdFiles } from "./systemd.ts";
import { toYaml } from "./yaml.ts";

/** Glob patterns that match only generated files. */
export const GENERATED = [
  "deploy/systemd/*.{service,conf}",
  "deploy/kubernetes/*/*.yaml",
  "deploy/monitoring/**/*.{yaml,json}",
];

/** Returns the contents of every generated file, keyed by its path in the repository. */
export function deploymentFiles(): ReadonlyMap<string, string> {
  const files = new Map([...systemdFiles()].map(([name, text]) => [`deploy/systemd/${name}`, text]));
  for (const [example, settings] of Object.entries(EXAMPLES)) {
    for (const [name, objects] of manifests(settings)) {
      files.set(`deploy/kubernetes/${example}/${name}`, toYaml(...objects));
    }
  }
  for (const [path, text] of monitoringFiles()) files.set(path, text);
  return files.set("docs/operators/deployment-reference.md", referencePage());
}
