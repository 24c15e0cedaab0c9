/** Checks that the programs in the previous release's user documentation work with the current packages. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createDevnet } from "@mobilecoin-ts/devnet/testing";
import { expect, test } from "vitest";
import { githubSlug } from "../../.vitepress/markdown.ts";
import { runPrograms } from "../../testkit/docs/programs.ts";
import { findTypeErrors, PROGRAMS_FILE, recordedProgramsSchema } from "../record-release/programs.ts";
import { PREVIOUS_RELEASE, readCompressedJson } from "./released.ts";

/** The anchor of the upgrade step in docs/upgrading.md, by the page or example file whose program it breaks. */
const EXCUSED: Readonly<Record<string, string>> = {};

const { runnable, sources, typeErrors } = recordedProgramsSchema.parse(
  readCompressedJson(PREVIOUS_RELEASE, PROGRAMS_FILE),
);

test("every program still compiles and runs, unless an upgrade step excuses it", async () => {
  const planted = "planted.ts(1,10): error TS2305";
  const errors = findTypeErrors({ ...sources, "planted.ts": 'export { missing } from "mobilecoin-ts/sdk";' });
  expect(errors.delete(planted), "the compiler did not check the imports").toBe(true);
  for (const known of typeErrors) errors.delete(known);

  await using devnet = await createDevnet();
  const failures = [...errors, ...(await runPrograms(runnable, devnet.url))];

  const paths = Object.keys(EXCUSED);
  expect(
    failures.filter(([name]) => !paths.some((path) => name.startsWith(path))),
    "see docs/releases.md#compatibility-policy",
  ).toEqual([]);
  expect(
    paths.filter((path) => !failures.some(([name]) => name.startsWith(path))),
    "these programs need no excuse",
  ).toEqual([]);
});

test("every excuse names an upgrade step", () => {
  const guide = readFileSync(join(import.meta.dirname, "../../docs/upgrading.md"), "utf8");
  const anchors = Array.from(guide.matchAll(/^#+ (.+)$/gm), ([, title = ""]) => githubSlug(title));
  expect(anchors).toEqual(expect.arrayContaining(Object.values(EXCUSED)));
});
