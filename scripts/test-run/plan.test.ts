import { describe, expect, test } from "vitest";
import { parseOptions } from "./options.ts";
import { createPlan } from "./plan.ts";
import { createDirectory, createRepository } from "./testing/repository.ts";

function plan(root: string, args: string, shard?: string) {
  const { checks, ...rest } = createPlan(root, parseOptions(args.split(" ").filter(Boolean), shard));
  return { ...rest, checks: Object.values(checks).flatMap(Object.keys) };
}

test("only a run of the whole slow tier looks for unused code, and only in its first shard", () => {
  expect(plan("", "").tiers).toEqual(["unit"]);
  expect(plan("", "").checks).toContain("type check");
  expect(plan("", "").checks).not.toContain("unused code");
  expect(plan("", "slow network postgres browser").checks).toEqual(["unused code"]);
  expect(plan("", "slow sdk").checks).toEqual([]);
  expect(plan("", "slow", "1/2").checks).toEqual(["unused code"]);
  expect(plan("", "slow", "2/2").checks).toEqual([]);
});

test("the upstream tier, which may use the network, runs only if it is named", () => {
  for (const args of ["", "test/conformance/", "-t quote"])
    expect(plan("", args).tiers).not.toContain("upstream");
  for (const args of ["test/conformance/upstream/", "sgx.upstream.test.ts"])
    expect(plan("", args).tiers).toContain("upstream");
  expect(plan("", "upstream sgx")).toMatchObject({ tiers: ["upstream"], files: ["sgx"] });
});

describe("--changed", () => {
  const [A, B, NETWORK] = ["apps/x/a.test.ts", "apps/x/b.test.ts", "apps/x/a.network.test.ts"];
  const createClean = () => createRepository({ [A]: "", [B]: "", [NETWORK]: "", "apps/y/c.test.ts": "" });
  const createChanged = (): string => {
    const { root, write } = createClean();
    write({ "apps/x/a.ts": "" });
    return root;
  };

  test("combines with tiers, files, -t and --watch, and reports if it omits the static checks", () => {
    const root = createChanged();
    const checks = expect.arrayContaining(["type check", "lint and format"]);
    const testsOnly = { checks: [], notice: expect.stringContaining("static): lint and types") };
    expect(plan(root, "--changed")).toMatchObject({ files: [A, B], checks });
    expect(plan(root, "--changed static")).toMatchObject({ tiers: [], checks });
    expect(plan(root, "--changed network")).toMatchObject({
      tiers: ["network"],
      files: [NETWORK],
      ...testsOnly,
    });
    expect(plan(root, "--changed b.test")).toMatchObject({ files: [B], ...testsOnly });
    expect(plan(root, "--changed -t pays")).toMatchObject({ files: [A, B], ...testsOnly });
    expect(plan(root, "--changed --watch")).toMatchObject({ files: [A, B], ...testsOnly });
  });

  test("runs no test instead of every test if it selects none", () => {
    expect(plan(createChanged(), "--changed browser").tiers).toEqual([]);
    expect(plan(createClean().root, "--changed")).toEqual({
      tiers: [],
      files: [],
      checks: [],
      notice: "No files have changed since main.\n",
    });
  });

  test("rejects a file, -t or --watch that has no test to apply to", () => {
    const root = createChanged();
    expect(() => plan(root, "--changed c.test")).toThrow("no test file that matches c.test");
    expect(() => plan(root, "--changed browser -t pays")).toThrow("no test file for -t");
    expect(() => plan(root, "--changed browser --watch")).toThrow("no test file for --watch");
  });

  test("suggests another command outside a clone", () => {
    expect(() => plan(createDirectory().root, "--changed")).toThrow(
      /needs a Git clone.*npm test -- unit DIRECTORY/s,
    );
  });
});
