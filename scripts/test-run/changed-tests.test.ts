import { expect, test } from "vitest";
import type { Changes } from "./changed-files.ts";
import { formatChangedTests, selectChangedTests } from "./changed-tests.ts";

const A = "packages/a/src";
const OWN = `${A}/pay.test.ts`;
const SLOW = `${A}/scan.slow.test.ts`;
const NETWORK = `${A}/pay.network.test.ts`;
const NESTED = `${A}/keys/derive.test.ts`;
const LINKS = "scripts/checks/links.test.ts";
const allFiles = ["packages/a/package.json", "packages/b/package.json", OWN, SLOW, NETWORK, NESTED, LINKS];

const change = (...modified: string[]): Changes => ({ base: "main", modified, deleted: [], allFiles });

test.each([
  ["a source file runs its directory, without subdirectories", `${A}/pay.ts`, [OWN]],
  ["a nested file does not run its parent", `${A}/keys/derive.ts`, [NESTED]],
  ["a source file runs the slow test of the same name", `${A}/scan.ts`, [OWN, SLOW]],
  ["a slow test runs itself", SLOW, [OWN, SLOW]],
  ["a directory without tests runs everything under its parent", `${A}/testing/fixture.ts`, [NESTED, OWN]],
  ["a manifest runs its package", "packages/a/package.json", [NESTED, OWN]],
  ["a package without tests does not run its neighbors", "packages/b/src/b.ts", [LINKS]],
  ["a page runs the repository's checks", "docs/overview.md", [LINKS]],
  ["a README does not run its package", "packages/a/README.md", [LINKS]],
  ["a root file does not run everything", "package.json", [LINKS]],
])("%s", (_, path, selected) => {
  expect(selectChangedTests(change(path)).selected).toEqual(selected);
});

test("a directory without unit tests runs its slow tests", () => {
  expect(selectChangedTests({ ...change(`${A}/pay.ts`), allFiles: [SLOW, NETWORK] }).selected).toEqual([
    SLOW,
  ]);
});

test("a deleted test runs the rest of its directory", () => {
  expect(selectChangedTests({ ...change(), deleted: [`${A}/old.test.ts`] }).selected).toEqual([OWN]);
});

test("named tiers replace the default selection", () => {
  expect(selectChangedTests(change(`${A}/pay.ts`), ["slow", "network"])).toMatchObject({
    selected: [NETWORK, SLOW],
    omitted: [OWN],
  });
});

test("names the directories without tests, and the omitted tests with the command that runs them", () => {
  const changes = change(`${A}/pay.ts`, "deploy/chart.ts");
  expect(formatChangedTests(changes, selectChangedTests(changes)).split("\n")).toEqual([
    "2 files changed since main. Test files to run: 2.",
    "No tests are near these directories: deploy",
    `Not run (npm test -- --changed network): ${NETWORK}`,
    `Not run (npm test -- --changed slow): ${SLOW}`,
    "",
  ]);
});
