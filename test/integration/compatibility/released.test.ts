import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { RELEASES } from "../../../scripts/release/releases.ts";
import { listReleases } from "./released.ts";

const external = mkdtempSync(join(tmpdir(), "released-"));
afterAll(() => rmSync(external, { recursive: true }));

test("an external directory adds only the releases that are not committed", () => {
  for (const name of [RELEASES[0]!.commit.slice(0, 7), "0.2.0", "abcdef0", ".git"])
    mkdirSync(join(external, name));
  writeFileSync(join(external, "README.md"), "");
  expect([...listReleases(external)]).toEqual([
    ...RELEASES.map(({ version }) => [version, join(import.meta.dirname, "../releases", version)]),
    ["abcdef0", join(external, "abcdef0")],
  ]);
});

test("one release's directory is not accepted as the directory of all releases", () => {
  expect(() => listReleases(join(import.meta.dirname, "../releases", "0.1"))).toThrow(/has no releases/);
});

test("a missing external directory is an error", () => {
  expect(() => listReleases(join(external, "missing"))).toThrow(/MOBILECOIN_RELEASED .* is not a directory/);
});
