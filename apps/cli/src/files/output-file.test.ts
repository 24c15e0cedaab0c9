import {
  linkSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { type OutputRule, writeOutput } from "./output-file.ts";

let directory: string;
const path = (name: string) => join(directory, name);
const text = (name: string) => readFileSync(path(name), "utf8");

function saved(name: string, content: string): string {
  writeFileSync(path(name), content);
  return path(name);
}

beforeEach(() => {
  directory = mkdtempSync(join(realpathSync(tmpdir()), "output-"));
});

afterEach(() => rmSync(directory, { recursive: true, force: true }));

test("writes new files, and overwrites empty files and its own earlier output", () => {
  const rule: OutputRule = { isOwn: (content) => String(content) === "old" };
  writeOutput(path("new"), "result", rule);
  writeOutput(saved("empty", ""), "result", rule);
  writeOutput(saved("own", "old"), "result", rule);
  expect(["new", "empty", "own"].map(text)).toEqual(["result", "result", "result"]);
  if (process.platform !== "win32") writeOutput("/dev/null", "result", rule);
});

test("never overwrites an input, under any name, even with --overwrite", () => {
  const secret = saved("secret", "precious");
  // Symbolic links need a privilege on Windows.
  const symlinks = process.platform === "win32" ? [] : ["symlink"];
  for (const name of symlinks) symlinkSync(secret, path(name));
  linkSync(secret, path("hardlink"));
  for (const name of ["secret", "./x/../secret", "hardlink", ...symlinks]) {
    const rule: OutputRule = { inputs: [undefined, secret], isOwn: () => true, overwrite: true };
    expect(() => writeOutput(join(directory, name), "result", rule)).toThrow(/is an input of this command/);
  }
  expect(text("secret")).toBe("precious");
});

test("overwrites an unrelated file only with --overwrite", () => {
  const other = saved("other", "precious");
  const isNeverOwn = () => {
    throw new Error("it does not parse");
  };
  expect(() => writeOutput(other, "result", { isOwn: isNeverOwn })).toThrow(
    /was not written by this command/,
  );
  expect(() => writeOutput(other, "result", { overwrite: undefined })).toThrow(
    expect.objectContaining({ advice: expect.stringContaining("--overwrite") }),
  );
  expect(text("other")).toBe("precious");
  writeOutput(other, "result", { overwrite: true });
  expect(text("other")).toBe("result");
  expect(() => writeOutput(directory, "result", { overwrite: true })).toThrow(/is a directory/);
});

test("preserves links and permissions when updating a file, and leaves no temporary files", ({ skip }) => {
  skip(process.platform === "win32", "symbolic links need a privilege on Windows");
  writeFileSync(path("tokens"), "old", { mode: 0o640 });
  symlinkSync("tokens", path("link"));
  writeOutput(path("link"), "new", { inputs: [path("tokens")], updates: path("tokens") });
  expect(text("tokens")).toBe("new");
  expect(statSync(path("tokens")).mode & 0o777).toBe(0o640);
  expect(readdirSync(directory).sort()).toEqual(["link", "tokens"]);
});

test.skipIf(process.platform === "win32")("does not replace a file that it cannot examine", () => {
  symlinkSync("loop", path("loop"));
  expect(() => writeOutput(path("loop"), "result", {})).toThrow("cannot write");
  expect(() => statSync(path("loop"))).toThrow("ELOOP");
});
