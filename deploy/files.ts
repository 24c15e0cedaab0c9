import { FIRST_SAFE_NODE } from "@mobilecoin-ts/operations/health";
import { monitoringFiles } from "./monitoring/files.ts";
import { systemdFiles } from "./systemd.ts";

/** Glob patterns that match only generated files. */
export const GENERATED = ["deploy/systemd/*.{service,conf}", "deploy/monitoring/**/*.{yaml,json}"];

/** Returns the contents of every generated file, keyed by its path in the repository. */
export function deploymentFiles(): ReadonlyMap<string, string> {
  const files = new Map([...systemdFiles()].map(([name, text]) => [`deploy/systemd/${name}`, text]));
  for (const [path, text] of monitoringFiles()) files.set(path, text);
  files.set("deploy/fog/playbook/first-safe-node.txt", `${FIRST_SAFE_NODE}\n`);
  return files;
}
