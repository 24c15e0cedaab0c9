import { spawnSync } from "node:child_process";
import { cpSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { createDirectory } from "./test-run/testing/repository.ts";

function runTests(args: readonly string[], env: NodeJS.ProcessEnv, directory = import.meta.dirname) {
  const options = { env: { ...process.env, ...env }, encoding: "utf8" } as const;
  return spawnSync(process.execPath, [join(directory, "test.ts"), ...args], options);
}

test("strict mode fails before it runs a tier whose programs are missing", () => {
  const { status, stdout } = runTests(["postgres", "--strict"], { MOBILECOIN_TEST_POSTGRES: "" });
  expect(stdout).toContain("missing PostgreSQL");
  expect(stdout).toMatch(/\n0 passed, 1 failed, 0 skipped\n$/);
  expect(status).toBe(1);
});

describe("the upstream tier", () => {
  test("fails and names the file that a supplied directory lacks, even with --skip-offline", () => {
    const { root } = createDirectory();
    const { status, stdout } = runTests(["upstream", "--skip-offline"], { MOBILECOIN_UPSTREAM: root });
    expect(stdout).toContain(`${join(root, "attestation/verifier/data/tests/hw_quote.dat")} is missing`);
    expect(stdout).toMatch(/\n0 passed, 1 failed, 0 skipped\n$/);
    expect(status).toBe(1);
  });

  test.for([
    { flags: [], counts: "0 passed, 1 failed, 0 skipped", exitCode: 1 },
    { flags: ["--skip-offline"], counts: "0 passed, 0 failed, 1 skipped", exitCode: 0 },
  ])("reports $counts without network access, given $flags", ({ flags, counts, exitCode }) => {
    // A copy of the runner has no downloaded files, and Git may use no transport.
    const { root } = createDirectory();
    const locate = (path: string) => [join(import.meta.dirname, "..", path), join(root, path)] as const;
    for (const path of ["scripts", "test/conformance/upstream", "package.json"])
      cpSync(...locate(path), { recursive: true });
    for (const path of ["apps", "deploy", "node_modules", "packages"]) symlinkSync(...locate(path));
    const env = { MOBILECOIN_UPSTREAM: "", GIT_ALLOW_PROTOCOL: "none" };
    const { status, stdout } = runTests(["upstream", ...flags], env, join(root, "scripts"));
    expect(stdout).toMatch(
      /cannot download \S+ from https:\/\/github.com\/mobilecoinfoundation\/attestation.git/,
    );
    expect(stdout.trimEnd().split("\n").at(-1)).toBe(counts);
    expect(status).toBe(exitCode);
  });
});
