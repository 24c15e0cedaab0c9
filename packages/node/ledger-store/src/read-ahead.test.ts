import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { LedgerStore } from "./ledger-store.ts";

test.runIf(process.platform === "linux").each([
  [{}, true],
  [{ readOnly: true }, false],
  [{ readOnly: true, readAhead: false }, true],
  [{ readAhead: true }, false],
  [{ readAhead: false }, true],
])("with the options %j, the kernel expects random reads: %s", async (options, isRandom) => {
  const directory = mkdtempSync(join(tmpdir(), "read-ahead-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await LedgerStore.open(directory, { create: true }).close();
  await using _store = LedgerStore.open(directory, { create: true, ...options });
  const [, mapping = ""] = readFileSync("/proc/self/smaps", "utf8").split(`${basename(directory)}/data.mdb`);
  const flags = /^VmFlags: (.*)$/m.exec(mapping)?.[1]?.split(" ");
  expect(flags?.includes("rr")).toBe(isRandom);
});
