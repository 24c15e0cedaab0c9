import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";

const SCRIPT = fileURLToPath(new URL("./testing/pay-in-other-realm.ts", import.meta.url));

test("a wallet pays and reopens if the global Uint8Array is from another realm, as under jsdom", async () => {
  const directory = mkdtempSync(join(tmpdir(), "other-realm-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const { stdout } = await promisify(execFile)(process.execPath, [SCRIPT, directory]);
  expect(stdout).toBe("fileStore: 999600000000\nlmdbStore: 999600000000\n");
});
