import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readManifests } from "../../testkit/kubernetes/manifests.ts";
import { ROOT } from "./paths.ts";
import { readUnit } from "./systemd/unit.ts";

/** Returns the path of a copy of a deployment file in which `added` precedes the first occurrence of `before`. */
function edited(file: string, before: string, added: string): string {
  const directory = mkdtempSync(join(tmpdir(), "deployment-file-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const copy = join(directory, "copy");
  writeFileSync(copy, readFileSync(join(ROOT, "deploy", file), "utf8").replace(before, added + before));
  return copy;
}

test.each([
  ["      containers:", "      hostPID: true\n", "hostPID"],
  ["          envFrom:", "          workingDir: /\n", "workingDir"],
  ["            readOnlyRootFilesystem:", "            privileged: true\n", "privileged"],
  ["          emptyDir:", "          hostPath: { path: / }\n", "volumes"],
])("a manifest is rejected if it has an unknown field before %j", (before, added, reported) => {
  const file = "kubernetes/simulated/2-migrations.yaml";
  expect(readManifests(edited(file, before, ""))).toHaveLength(1);
  expect(() => readManifests(edited(file, before, added))).toThrow(reported);
});

test("a unit is rejected if it has an unknown directive", () => {
  const file = edited("systemd/mobilecoin-fog-view@.service", "ExecStart=", "PrivateNetwork=yes\n");
  expect(() => readUnit(file, "fog")).toThrow("PrivateNetwork=yes");
});
