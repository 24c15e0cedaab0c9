import { readBlockCount, STORED_COUNT_KEY } from "../count-keys.ts";
import { integerKey, type LedgerTables, type TableName } from "../tables.ts";
import { TxOutStore } from "../tx-out-store.ts";
import { BLOCK_TABLES, INDEX_TABLES, TX_OUT_TABLES } from "../visible-rows.ts";
import { IndexRuns } from "./index-runs.ts";

const ROWS_PER_TRANSACTION = 20_000;

/**
 * Deletes all rows of deferred blocks, and yields after each transaction. If it is interrupted, the stored count remains and
 * equals the block count. The remaining rows then stay hidden, and the next append deletes them.
 */
export function* discardDeferred(tables: LedgerTables): Generator<void> {
  const txOuts = new TxOutStore(tables);
  const [blockKey, txOutCount] = [integerKey(readBlockCount(tables)), txOuts.count()];
  new IndexRuns(tables.absoluteDirectory).removeAll();
  tables.write(() => tables.put("counts", STORED_COUNT_KEY, blockKey));
  for (const name of BLOCK_TABLES) yield* removeHidden(tables, name, blockKey);
  for (const name of TX_OUT_TABLES)
    yield* removeHidden(tables, name, integerKey(name === "merkleHashByRange" ? 0n : txOutCount));
  for (const name of INDEX_TABLES) yield* removeHidden(tables, name, Uint8Array.of(0));
  tables.write(() => {
    // Adding the last leaf again restores the nodes above it.
    if (txOutCount > 0n) txOuts.extendTree(txOutCount - 1n, [txOuts.node(0, txOutCount - 1n)]);
    tables.remove("counts", STORED_COUNT_KEY);
  });
}

function* removeHidden(tables: LedgerTables, name: TableName, from: Uint8Array): Generator<void> {
  for (let next: Uint8Array | undefined = from; next !== undefined; yield) {
    const start: Uint8Array = next;
    next = tables.write(() => {
      const rows = [];
      for (const row of tables.entries(name, { start })) if (rows.push(row) === ROWS_PER_TRANSACTION) break;
      for (const { key, value } of rows)
        if (tables.visible.isHidden(name, key, value)) tables.remove(name, key);
      return rows[ROWS_PER_TRANSACTION - 1]?.key;
    });
  }
}
