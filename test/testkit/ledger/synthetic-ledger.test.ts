import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LedgerStore, verifyLedger } from "@mobilecoin-ts/ledger-store";
import { expect, test } from "vitest";
import { LedgerTables, TABLE_NAMES } from "../../../packages/node/ledger-store/src/tables.ts";
import { growLedger, nextBlock } from "./synthetic-ledger.ts";

test("a bulk-written ledger has the same tables as one that appended the same blocks individually", async () => {
  const directory = mkdtempSync(join(tmpdir(), "made-ledger-"));
  const [created, appended] = [join(directory, "made"), join(directory, "appended")];
  try {
    await growLedger(created, 150);
    {
      await using store = LedgerStore.open(created);
      store.appendBlock(nextBlock(store, 10));
    }
    await growLedger(created, 360);
    {
      await using store = LedgerStore.open(created, { readOnly: true });
      expect(await verifyLedger(store)).toMatchObject({ blocks: 8, txOuts: 360, signatures: 8 });
      await using copy = LedgerStore.open(appended, { create: true });
      for (let index = 0n; index < store.blockCount(); index++) copy.appendBlock(store.blockData(index));
    }
    const tables = [new LedgerTables(created, true), new LedgerTables(appended, true)] as const;
    for (const [name] of TABLE_NAMES) {
      const [found, wanted] = tables.map((one) => [...one.entries(name)]);
      expect(found, name).toEqual(wanted);
    }
    await Promise.all(tables.map((one) => one.close()));
  } finally {
    rmSync(directory, { recursive: true });
  }
});
