import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findChanges, GitError } from "./changed-files.ts";
import { createDirectory, createRepository } from "./testing/repository.ts";

test("finds staged, unstaged, untracked, deleted and renamed files, but not ignored ones", () => {
  const names = ["staged", "unstaged", "deleted", "old/name", "same"];
  const { root, write, git } = createRepository({
    ".gitignore": "*.log",
    ...Object.fromEntries(names.map((name) => [name, name])),
  });
  write({ staged: "2", unstaged: "2", "new directory/é x.ts": "", "ignored.log": "" });
  git("add", "staged");
  git("mv", "old/name", "renamed");
  rmSync(join(root, "deleted"));
  const modified = ["new directory/é x.ts", "renamed", "staged", "unstaged"];
  expect(findChanges(root)).toEqual({
    base: "main",
    modified,
    deleted: ["deleted", "old/name"],
    allFiles: [".gitignore", "same", ...modified].sort(),
  });
});

test("includes a branch's commits, but not the later commits of main", () => {
  const { root, git, commit } = createRepository({ a: "" });
  git("branch", "work");
  commit({ theirs: "" });
  git("switch", "work");
  commit({ ours: "" });
  expect(findChanges(root)).toMatchObject({ modified: ["ours"], deleted: [] });
});

test("compares with the remote main if the local one is out of date or missing", () => {
  const { root, git, commit } = createRepository({ a: "" });
  git("switch", "--create", "work");
  commit({ theirs: "" });
  git("update-ref", "refs/remotes/upstream/main", "HEAD");
  commit({ ours: "" });
  expect(findChanges(root).modified).toEqual(["ours"]);
  git("branch", "--delete", "main");
  expect(findChanges(root).modified).toEqual(["ours"]);
});

test.each([
  ["there is no main", ["branch", "--move", "trunk"]],
  ["main has another history", ["checkout", "--orphan", "other"]],
])("reports that it compares with the last commit if %s", (_, command) => {
  const { root, write, git, commit } = createRepository({ a: "" });
  git(...command);
  commit({ committed: "" });
  write({ a: "2" });
  expect(findChanges(root)).toMatchObject({
    base: expect.stringContaining("the last commit"),
    modified: ["a"],
  });
});

test("rejects a directory that is not a clone, even inside another repository", () => {
  expect(() => findChanges(createDirectory().root)).toThrow(GitError);
  const { root } = createRepository({ "unpacked/a": "" });
  expect(() => findChanges(join(root, "unpacked"))).toThrow("inside another repository");
});
