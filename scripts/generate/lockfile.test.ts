import { mkdirSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { writeJson } from "../package/manifests.ts";
import { findUnlockedManifests } from "./lockfile.ts";

test("the lockfile matches every manifest", () => {
  expect(
    findUnlockedManifests(join(import.meta.dirname, "../..")),
    "package-lock.json is out of date; run: npm run generate",
  ).toEqual([]);
});

const manifest = { dependencies: { zod: "^4.0.0" } };

test.each([
  ["a hoisted dependency", { "apps/a": manifest, "node_modules/zod": {} }, []],
  ["a nested dependency", { "apps/a": manifest, "apps/a/node_modules/zod": {} }, []],
  ["a new package", { "node_modules/zod": {} }, ["apps/a/package.json"]],
  [
    "another range",
    { "apps/a": { dependencies: { zod: "^3.0.0" } }, "node_modules/zod": {} },
    ["apps/a/package.json"],
  ],
  ["an unresolved dependency", { "apps/a": manifest }, ["apps/a/package.json"]],
])("the comparison handles %s", (_, packages, expected) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "lockfile-"));
  mkdirSync(join(directory.path, "apps/a"), { recursive: true });
  writeJson(join(directory.path, "package.json"), { workspaces: ["apps/*"] });
  writeJson(join(directory.path, "apps/a/package.json"), manifest);
  writeJson(join(directory.path, "package-lock.json"), { packages: { "": {}, ...packages } });
  expect(findUnlockedManifests(directory.path)).toEqual(expected);
});
