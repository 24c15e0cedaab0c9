import { expect, test } from "vitest";
import { findRelease, RELEASES } from "./releases.ts";

const { commit } = RELEASES[1]!;

test.each(["0.2", "0.2.0", "v0.2.0", commit, commit.slice(0, 7)])("%s names release 0.2", (name) => {
  expect(findRelease(name)).toEqual({ version: "0.2", commit });
});

test.each([
  ["0.1.0", "0.1"],
  ["0.10", "0.10"],
  ["v0.10.0", "0.10"],
])("%s is release %s, although 0.1 and 0.10 are equal as decimals", (name, version) => {
  expect(findRelease(name)?.version).toBe(version);
});

test.each(["", "0.2.1", "0.20", "HEAD~3", commit.slice(0, 1)])("%j is not a release", (name) => {
  expect(findRelease(name)).toBeUndefined();
});
