import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exportArchive, LedgerStore } from "@mobilecoin-ts/ledger-store";
import { expect, onTestFinished, test } from "vitest";
import { createEraChain, writeLedger } from "../../../packages/node/ledger-store/src/testing/era-chain.ts";
import { findRelease } from "../../../scripts/release/releases.ts";
import { otherCommit } from "../../testkit/commits/other-commit.ts";

test("release 0.5 rejects a version 2 ledger, and shares version 1 with this release", {
  timeout: 600_000,
}, async ({ skip }) => {
  const { commit } = findRelease("0.5")!;
  const hasHistory = spawnSync("git", ["cat-file", "-e", commit], { cwd: import.meta.dirname }).status === 0;
  skip(!hasHistory, "release 0.5 is not in the git history; use a full clone");
  const released = otherCommit(commit);
  const directory = mkdtempSync(join(tmpdir(), "ledger-formats-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const at = (name: string) => join(directory, name);
  const runReleased = (...args: readonly string[]) => {
    const main = join(released.directory, "apps/cli/src/main.ts");
    const { stdout, stderr } = spawnSync(released.node, [main, "ledger", ...args], { encoding: "utf8" });
    return stdout + stderr;
  };
  const chain = createEraChain(12);
  await writeLedger(at("new"), 2, chain);
  {
    await using store = LedgerStore.open(at("new"));
    await exportArchive(store, at("archive"), { mergeBuckets: [] });
  }

  const before = readFileSync(at("new/data.mdb"));
  const rejection = "the ledger has format version 2, but 20220921 is required";
  expect(runReleased("verify", at("new"))).toContain(rejection);
  expect(runReleased("import", at("new"), at("archive"))).toContain(rejection);
  expect(readFileSync(at("new/data.mdb")).equals(before)).toBe(true);

  expect(runReleased("import", at("old"), at("archive"), "--blocks", "5")).toContain("5 blocks appended");
  await writeLedger(at("old"), 2, chain.slice(5, 10));
  expect(runReleased("import", at("old"), at("archive"))).toContain("2 blocks appended");
  expect(runReleased("verify", at("old"), "--threads", "1")).toContain("8 metadata signatures are valid");
});
