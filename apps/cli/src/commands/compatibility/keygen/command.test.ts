import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const MAIN = fileURLToPath(new URL("../../../main.ts", import.meta.url));

test("writes to the current directory by default", () => {
  const cwd = mkdtempSync(join(tmpdir(), "keygen-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  execFileSync(process.execPath, [MAIN, "keygen", "alice"], { cwd });
  expect(readdirSync(cwd).sort()).toEqual(["alice.b58pub", "alice.json", "alice.pub"]);
});
