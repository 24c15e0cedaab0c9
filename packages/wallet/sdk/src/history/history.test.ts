import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { readCheckedHistory } from "../testing/history.ts";
import { ledgerOfStrangers, walletOf } from "../testing/people.ts";
import type { HistoryEntry } from "./entry.ts";

const alice = AccountKey.random();

function createLedger() {
  const ledger = ledgerOfStrangers(1);
  for (const count of [1, 4, 1, 1, 1, 1, 3])
    ledger.fund(alice.defaultSubaddress, Array<bigint>(count).fill(5n));
  return ledger;
}

test.each([1, 2, 5, 12])(
  "pages of %i list every entry once in both directions, while blocks arrive",
  async (limit) => {
    const ledger = createLedger();
    await using wallet = await walletOf(alice, ledger);
    const all = await readCheckedHistory(wallet);
    expect(all.map(({ blockIndex }) => blockIndex).join("")).toBe("777654322221");
    const older: HistoryEntry[] = [];
    let before: string | undefined;
    do {
      const { entries, cursor } = await wallet.history({ before, limit });
      expect(entries).toHaveLength(Math.min(limit, all.length - older.length));
      older.push(...entries);
      before = cursor;
      expect(cursor === undefined).toBe(older.length === all.length);
      ledger.fund(alice.defaultSubaddress, [1n]);
      await wallet.sync();
    } while (before !== undefined);
    expect(older).toEqual(all);

    const newer = all.slice(-1);
    for (let after = newer[0]?.id; after !== undefined;) {
      const { entries, cursor } = await wallet.history({ after, limit });
      newer.unshift(...entries);
      after = cursor;
    }
    expect(newer).toEqual(await readCheckedHistory(wallet));
  },
);

test("a page spans several reads, and continues past blocks that have no entry", async () => {
  const ledger = createLedger();
  for (let i = 0; i < 7; i++) ledger.fund(alice.subaddress(CHANGE_SUBADDRESS), [0n]);
  ledger.fund(alice.defaultSubaddress, [1n]);
  await using wallet = await walletOf(alice, ledger);
  const [newest, second] = await readCheckedHistory(wallet);
  expect([newest?.blockIndex, second?.blockIndex]).toEqual([15n, 7n]);
  expect((await wallet.history({ limit: 2 })).entries).toEqual([newest, second]);
  expect(await wallet.history({ after: second?.id, limit: 1 })).toEqual({
    entries: [newest],
    cursor: undefined,
    unfinished: [],
  });
});

test("rejects invalid options, and stops if the signal aborts", async () => {
  await using wallet = await walletOf(alice, createLedger());
  const id = (await readCheckedHistory(wallet))[0]?.id;
  for (const options of [
    { limit: 0 },
    { limit: 1.5 },
    { before: "" },
    { after: "order-42" },
    { before: id, after: id },
  ]) {
    await expect(wallet.history(options)).rejects.toThrow(RangeError);
  }
  await expect(wallet.history({ signal: AbortSignal.abort("stop") })).rejects.toBe("stop");
});
