import { mkdtempDisposableSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { pathExists } from "./path-exists.ts";

test("finds files and directories, and nothing in a missing directory", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "path-exists-"));
  writeFileSync(join(directory.path, "file"), "");
  const found = ["", "file", "missing", "missing/file"].map((name) => pathExists(join(directory.path, name)));
  expect(found).toEqual([true, true, false, false]);
});

test.skipIf(process.platform === "win32")("never reports a path that it cannot examine as missing", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "path-exists-"));
  const at = (name: string) => join(directory.path, name);
  symlinkSync(at("loop"), at("loop"));
  expect(() => pathExists(at("loop"))).toThrow("ELOOP");
  expect(() => pathExists(at("loop/file"))).toThrow("ELOOP");

  symlinkSync(at("target"), at("link"));
  expect(() => pathExists(at("link"))).toThrow(`${at("link")} is a link to a missing file`);
  writeFileSync(at("target"), "");
  expect(pathExists(at("link"))).toBe(true);
  expect(() => pathExists(at("target/file"))).toThrow("ENOTDIR");
});
