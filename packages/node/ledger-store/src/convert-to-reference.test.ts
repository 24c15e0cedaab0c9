import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { convertLedgerToReference } from "./convert-to-reference.ts";
import { LedgerStore } from "./ledger-store.ts";
import { OldDataFile } from "./old-data-file.ts";
import { copyOriginLedger } from "./origin-ledger.ts";
import { TABLE_NAMES } from "./tables.ts";
import { writeOldLedger } from "./testing/old-ledger.ts";

const directory = mkdtempSync(join(tmpdir(), "convert-to-reference-"));
const at = (name: string) => join(directory, name);

beforeAll(async () => {
  writeOldLedger(at("reference"));
  await copyOriginLedger(at("mine"), at("reference"));
});
afterAll(() => rmSync(directory, { recursive: true }));

function tablesOf(name: string) {
  using file = new OldDataFile(at(`${name}/data.mdb`));
  return TABLE_NAMES.map(([, table]) =>
    [...file.table(table)].map((entry) => entry.map((bytes) => Buffer.from(bytes).toString("hex"))),
  );
}

test("a ledger that is converted back has its original entries", async () => {
  await convertLedgerToReference(at("mine"), at("back"));
  expect(tablesOf("back")).toEqual(tablesOf("reference"));
});

test("rejects a ledger that a node is writing to, and one that does not exist", async () => {
  await using _node = LedgerStore.open(at("mine"));
  await expect(convertLedgerToReference(at("mine"), at("none"))).rejects.toMatchObject({ code: "InUse" });
  await expect(convertLedgerToReference(at("missing"), at("none"))).rejects.toMatchObject({
    code: "NotFound",
  });
  expect([at("none"), at("missing")].filter(existsSync)).toEqual([]);
});

test("leaves nothing behind if it is interrupted", async () => {
  const signal = AbortSignal.abort(new Error("stopped"));
  await expect(convertLedgerToReference(at("mine"), at("none"), { signal })).rejects.toThrow("stopped");
  expect(existsSync(at("none"))).toBe(false);
});
