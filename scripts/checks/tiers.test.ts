import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { checkNightlyBudget, checkTiers } from "./tiers.ts";

/** Checks a repository that has only this one's workflows and one more file. */
function checkFile(path: string, source = ""): string[] {
  const root = mkdtempSync(join(tmpdir(), "tiers-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  cpSync(join(import.meta.dirname, "../../.github"), join(root, ".github"), { recursive: true });
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), source);
  return checkTiers(root);
}

/** Returns a call expression. Spelling one out would make this file itself fail the check. */
const call = (name: string, args = ""): string => `await ${name}(${args});`;

test.each([
  "packages/a/src/a.netwrok.test.ts",
  "packages/a/src/a.long.browser.test.ts",
  "packages/a/src/a.slow.network.test.ts",
  "packages/a/src/a.soak.slow.test.ts",
  "apps/a/src/a.test.tsx",
  "test/integration/a.spec.ts",
  "deploy/a.test.ts",
  "test/simulations/new-test.ts",
  "test/simulations/new/main.ts",
  "bench/new/main.ts",
])("reports that %s is in no tier", (path) => {
  expect(checkFile(path)).toEqual([expect.stringContaining(`${path} is in no tier`)]);
});

test.each([
  [call("useDevnet"), "a.test.ts", "a.network.test.ts"],
  [call("useDevnet"), "a.slow.test.ts", "a.network.test.ts"],
  [call("inject", '"isFullSize"'), "a.slow.test.ts", "a.slow.soak.test.ts"],
  [call("hasPostgres"), "a.network.test.ts", "a.postgres.test.ts"],
  [call("findChromium"), "a.postgres.test.ts", "a.browser.test.ts"],
  [call("inject", '"isFullSize"'), "a.test.ts", "a.soak.test.ts"],
])("rejects %s in %s, and accepts it in %s and in a long test", (source, rejected, accepted) => {
  expect(checkFile(`test/integration/${rejected}`, source)).toHaveLength(1);
  expect(checkFile(`test/integration/${accepted}`, source)).toEqual([]);
  expect(checkFile("test/integration/a.long.test.ts", source)).toEqual([]);
});

test("reports a workflow that omits a part", () => {
  const workflow = "jobs: { test: { strategy: { matrix: { part: [long] } } } }";
  expect(checkFile(".github/workflows/nightly.yml", workflow)).toEqual([
    expect.stringMatching(/nightly\.yml: expected the parts consensus, .*got long$/),
  ]);
});

test.each([
  ["slow, ", /expected the parts static, unit, slow, .*got static, unit, upstream, postgres/],
  ["- { part: network, shard: 2/3 }", /expected network to have the shards 1\/2, 2\/2, got 1\/3, 3\/3$/],
])("reports a pull request workflow without the job %s", (job, problem) => {
  const path = ".github/workflows/ci.yml";
  const workflow = readFileSync(join(import.meta.dirname, "../..", path), "utf8").replace(job, "");
  expect(checkFile(path, workflow)).toEqual([expect.stringMatching(problem)]);
});

test("requires a nightly budget for every simulation, and limits their sum", () => {
  const define = (tier: string, minutes: number) => ({
    entry: "",
    summary: "",
    tiers: { [tier]: { minutes, runs: [""] as const } },
  });
  const check = (tier: string, minutes: number) =>
    checkNightlyBudget({ programs: { a: define("nightly", 50), b: define(tier, minutes) } });
  expect(check("nightly", 30)).toEqual([]);
  expect(check("nightly", 41)).toEqual([expect.stringContaining("got 91")]);
  expect(check("weekly", 1)).toEqual([expect.stringContaining("b needs a nightly part")]);
});
