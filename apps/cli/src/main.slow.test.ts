import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

test.for([["account", "address"], ["account"]])("an error escapes its text (%#)", (words) => {
  const dataDir = mkdtempSync(join(tmpdir(), "main-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const args = [join(import.meta.dirname, "main.ts"), ...words, "a\x1b[2J\x9b\u202e", "--data-dir", dataDir];
  const { stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(stderr).toContain(String.raw`a\u001b[2J\u009b\u202e`);
});
