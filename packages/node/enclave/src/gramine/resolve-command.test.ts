import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { resolveCommand } from "./resolve-command.ts";

test("resolves a relative manifest name and leaves other words unchanged", () => {
  const directory = mkdtempSync(join(tmpdir(), "command-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const name = join(directory, "consensus");
  writeFileSync(`${name}.manifest.sgx`, "");
  expect(resolveCommand(["gramine-sgx", relative(".", name), "--flag"])).toEqual([
    "gramine-sgx",
    name,
    "--flag",
  ]);
});
