import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { removeNodeFile, requireFree, takeNodeFile } from "./node-file.ts";

/** A process id that no system assigns. */
const EXITED = 2 ** 31 - 1;

let dataDir: string;
beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "node-file-"));
});
afterEach(() => rmSync(dataDir, { recursive: true }));

test.each([
  ["missing", undefined],
  ["empty", ""],
  ["stale", JSON.stringify({ pid: EXITED, port: 1, token: "old" })],
])("keeps the lock of a network that starts while a %s node file is being checked", async (_, text) => {
  const path = join(dataDir, "node.json");
  if (text !== undefined) writeFileSync(path, text);
  const check = requireFree(dataDir);
  removeNodeFile(dataDir);
  expect(takeNodeFile(dataDir, { pid: EXITED, port: 1, token: "new" })).toBe(true);
  await expect(check).rejects.toMatchObject({ code: "LedgerInUse" });
  expect(existsSync(path)).toBe(true);
  await requireFree(dataDir);
  expect(existsSync(path)).toBe(false);
});
