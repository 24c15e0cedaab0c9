import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { buildOnce, hashCheckout } from "./shared-build.ts";

let parent: string;

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), "shared-build-"));
});

afterEach(() => rmSync(parent, { recursive: true }));

const createBuild = (name: string) => vi.fn((directory: string) => writeFile(join(directory, name), ""));

test("concurrent callers share one build, which a new version replaces", async () => {
  const build = createBuild("old");
  const [first, second] = await Promise.all([buildOnce(parent, "1", build), buildOnce(parent, "1", build)]);
  expect([build.mock.calls.length, second, readdirSync(first)]).toEqual([1, first, ["old"]]);
  expect(readdirSync(await buildOnce(parent, "2", createBuild("new")))).toEqual(["new"]);
  expect(existsSync(first)).toBe(false);
});

test("a failed build is not reused", async () => {
  const fail = (directory: string) => createBuild("half")(directory).then(() => Promise.reject("failed"));
  await expect(buildOnce(parent, "1", fail)).rejects.toBe("failed");
  expect(readdirSync(await buildOnce(parent, "1", createBuild("whole")))).toEqual(["whole"]);
});

test("the checkout's hash changes with each edit and commit", async () => {
  const git = (...args: string[]) =>
    execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.com", ...args], {
      cwd: parent,
    });
  const commit = () => git("commit", "--quiet", "--allow-empty", "--no-gpg-sign", "--message=Test");
  const file = join(parent, "source.ts");
  git("init", "--quiet");
  const changes = [
    commit,
    () => writeFileSync(file, "new"),
    () => writeFileSync(file, "edited"),
    () => [git("add", "."), commit()],
    () => rmSync(file),
  ];
  const hashes = new Set<string>();
  for (const change of changes) {
    change();
    hashes.add(await hashCheckout(parent)).add(await hashCheckout(parent));
  }
  expect(hashes.size).toBe(changes.length);
});
