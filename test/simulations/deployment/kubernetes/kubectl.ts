import { readdirSync, readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { parseArgs } from "node:util";
import { readManifestDirectory } from "../../../testkit/kubernetes/manifests.ts";
import type { Cluster } from "./cluster.ts";

const OPTIONS = {
  filename: { type: "string" },
  "from-file": { type: "string", multiple: true },
  "from-literal": { type: "string", multiple: true },
  from: { type: "string" },
  cert: { type: "string" },
  key: { type: "string" },
  for: { type: "string" },
  timeout: { type: "string" },
  current: { type: "boolean" },
  namespace: { type: "string" },
} as const;

/**
 * Runs one of the `kubectl` commands that the manual uses, and returns its output.
 *
 * @param directory The operator's working directory.
 * @throws Error for any other command or option.
 */
export async function kubectl(cluster: Cluster, directory: string, args: readonly string[]): Promise<string> {
  const { values, positionals } = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  const { storage } = cluster.kubelet;
  const is = (command: string) => `${positionals.join(" ")} `.startsWith(`${command} `);
  const name = positionals.at(-1) ?? "";
  const entries = (files = values["from-file"] ?? []) =>
    new Map([
      ...files.flatMap((file) => fileEntries(directory, file)),
      ...(values["from-literal"] ?? []).map(literalEntry),
    ]);

  if (is("exec"))
    return cluster
      .pod((positionals[1] ?? "").replace(/^deployment\/(.*)/, "$1-0"))
      .exec(positionals.slice(2));
  if (is("apply") && values.filename !== undefined) {
    await cluster.apply(readManifestDirectory(join(directory, values.filename)));
  } else if (is("create secret generic")) storage.create("secret", name, entries());
  else if (is("create secret tls"))
    storage.create("secret", name, entries([`tls.crt=${values.cert}`, `tls.key=${values.key}`]));
  else if (is("create configmap")) storage.create("configmap", name, entries());
  else if (is("create job") && values.from?.startsWith("cronjob/"))
    await cluster.runCronJob(basename(values.from), name);
  else if (is("rollout status")) await cluster.waitForRollout(name);
  else if (
    is("wait") &&
    values.for === (name.startsWith("pod/") ? "condition=Ready" : "condition=Complete")
  ) {
    for (const target of positionals.slice(1)) await cluster.waitFor(target);
  } else if (!["config set-context", "create namespace", "label namespace"].some(is))
    throw new Error("the test does not implement this command");
  return "";
}

/** Returns the entries for a `--from-file` value, which is a file, `KEY=FILE` or a directory. */
function fileEntries(directory: string, source: string): [string, Buffer][] {
  const [key = "", file = key] = source.split("=");
  const path = join(directory, file);
  if (statSync(path).isDirectory()) return readdirSync(path).flatMap((entry) => fileEntries(path, entry));
  return [[basename(key), readFileSync(path)]];
}

function literalEntry(literal: string): [string, Buffer] {
  const [key = "", ...value] = literal.split("=");
  return [key, Buffer.from(value.join("="))];
}
