import { readFileSync } from "node:fs";
import { join, normalize } from "node:path";
import { VERSION } from "@mobilecoin-ts/runtime/version";
import { expect, test } from "vitest";
import { isVersion, planVersionChange } from "./version-copies.ts";

const root = join(import.meta.dirname, "../..");
const NEXT = "99.1.0-rc.1";
const changes = planVersionChange(root, NEXT);

test.each([
  ["packages/base/runtime/src/version.ts", `VERSION = "${NEXT}";`],
  ["package.json", `"version": "${NEXT}"`],
  ["apps/wallet/package.json", `"@mobilecoin-ts/sdk": "${NEXT}"`],
  ["examples/shop/package.json", `mobilecoin-ts-client-${NEXT}.tgz`],
  ["deploy/container/Containerfile", `mobilecoin-ts-${NEXT}.tgz`],
  ["deploy/helm/Chart.yaml", `version: ${NEXT}\nappVersion: ${NEXT}\n`],
  ["deploy/helm/values.yaml", `mobilecoin-ts:${NEXT}\n`],
  ["deploy/helm/examples/sgx.yaml", `mobilecoin-ts:${NEXT}-sgx\n`],
])("a version change updates %s", (path, text) => {
  expect(changes.get(normalize(path))).toContain(text);
});

test("a version change updates the workspace in the lockfile, and no downloaded package", () => {
  const before: Record<string, object> = JSON.parse(
    readFileSync(join(root, "package-lock.json"), "utf8"),
  ).packages;
  const after: Record<string, object> = JSON.parse(changes.get("package-lock.json") ?? "").packages;
  for (const [path, entry] of Object.entries(after)) {
    if (path.includes("node_modules/")) expect(entry).toEqual(before[path]);
    else expect(JSON.stringify(entry)).not.toContain(`"${VERSION}"`);
  }
});

test.each(["", "1.2", "v1.2.3", "01.2.3", "1.2.3-sgx", "1.2.3 4"])("%j is not a valid version", (text) => {
  expect(isVersion(text)).toBe(false);
});
