/** Checks that the programs in the previous release's user documentation work with the current packages. */
import { createDevnet } from "@mobilecoin-ts/devnet/testing";
import { expect, test } from "vitest";
import { runPrograms } from "../../testkit/docs/programs.ts";
import { findTypeErrors, PROGRAMS_FILE, recordedProgramsSchema } from "../record-release/programs.ts";
import { EXCUSED_PROGRAMS } from "./excused.ts";
import { PREVIOUS_RELEASE, readCompressedJson } from "./released.ts";

/** Replaces the names of private workspaces with the full package's subpaths, so that only public names resolve. */
const importPublished = (code: string) => code.replace(/"@(?=mobilecoin-ts\/(?!client\b))/g, '"');

const recorded = recordedProgramsSchema.parse(readCompressedJson(PREVIOUS_RELEASE, PROGRAMS_FILE));
const runnable = recorded.runnable.map((program) => ({ ...program, code: importPublished(program.code) }));
const sources = Object.fromEntries(
  Object.entries(recorded.sources).map(([path, code]) => [path, importPublished(code)]),
);

test("every program still compiles and runs, unless an upgrade step excuses it", async () => {
  const planted = "planted.ts(1,10): error TS2305";
  const errors = findTypeErrors({ ...sources, "planted.ts": 'export { missing } from "mobilecoin-ts/sdk";' });
  expect(errors.delete(planted), "the compiler did not check the imports").toBe(true);
  for (const known of recorded.typeErrors) errors.delete(known);

  await using devnet = await createDevnet();
  const failures = [...errors, ...(await runPrograms(runnable, devnet.url))];

  const paths = Object.keys(EXCUSED_PROGRAMS);
  expect(
    failures.filter(([name]) => !paths.some((path) => name.startsWith(path))),
    "see docs/releases.md#compatibility-policy",
  ).toEqual([]);
  expect(
    paths.filter((path) => !failures.some(([name]) => name.startsWith(path))),
    "these programs need no excuse",
  ).toEqual([]);
});
