import * as fc from "fast-check";
import { expect, test } from "vitest";
import { builder, qualify } from "./builder.ts";
import { collect, compile, runSync, type Write } from "./program.ts";
import { RowCipher } from "./row-cipher.ts";
import { migrate } from "./schema.ts";
import { SqliteConnection } from "./sqlite.ts";
import { mapEntries, Table, Window } from "./table.ts";

const codec = {
  encode: (value: bigint) => new TextEncoder().encode(String(value)),
  decode: (bytes: Uint8Array) => BigInt(new TextDecoder().decode(bytes)),
};
const table = new Table("payments", codec, new RowCipher(new Uint8Array(32)));

function openTable() {
  const connection = new SqliteConnection();
  const run = <T>(program: Write<T>) => runSync(program, (step) => connection.execute(step));
  run(migrate("sqlite"));
  let count = 0;
  return {
    run,
    insert(values: readonly bigint[]) {
      const places = run(table.place({}, values, (value) => value));
      run(table.put(values.map((value, i) => ({ key: String(count++), seq: places[i] ?? 0, value }))));
    },
    list: (window?: Window, order?: "asc" | "desc") =>
      run(
        collect(
          table.list(
            {},
            mapEntries(({ value }) => value),
            window,
            order,
          ),
        ),
      ),
    [Symbol.dispose]: () => connection[Symbol.dispose](),
  };
}

const ascending = (a: bigint, b: bigint) => Number(a - b);

test("rows stay sorted, and are found by search, in whichever order they arrive", async () => {
  const batches = fc.array(fc.array(fc.bigInt(0n, 60n), { maxLength: 8 }), { maxLength: 8 });
  await fc.assert(
    fc.property(batches, fc.bigInt(0n, 61n), (inserted, bound) => {
      using rows = openTable();
      for (const batch of inserted) rows.insert(batch.toSorted(ascending));
      const sorted = inserted.flat().sort(ascending);
      expect(rows.list()).toEqual(sorted);
      const after = rows.run(table.search({}, (value) => value < bound));
      expect(rows.run(table.take({ after }, 100)).map(({ value }) => value)).toEqual(
        sorted.filter((one) => one >= bound),
      );
    }),
    { numRuns: 25 },
  );
});

test.each([1n, -1n])("renumbers rows if many arrive between the same neighbors (step %i)", (step) => {
  using rows = openTable();
  const late = Array.from({ length: 60 }, (_, i) => 500n + step * BigInt(i));
  rows.insert([0n, 1000n, 1001n]);
  for (const value of late) rows.insert([value]);
  expect(rows.list()).toEqual([0n, ...late.sort(ascending), 1000n, 1001n]);
});

test("a window spans batches in both directions, and passes the rest of its offset on", () => {
  using rows = openTable();
  const values = Array.from({ length: 450 }, (_, i) => BigInt(i));
  rows.insert(values);
  expect(rows.list(new Window({ offset: 7, limit: 410 }))).toEqual(values.slice(7, 417));
  expect(rows.list(new Window({ offset: 7, limit: 410 }), "desc")).toEqual(values.toReversed().slice(7, 417));
  const beyond = new Window({ offset: 452, limit: 1 });
  expect([rows.list(beyond), beyond.take(["a", "b", "c", "d"])]).toEqual([[], ["c"]]);
});

test("a row whose content was moved to another key is damaged", () => {
  using rows = openTable();
  rows.insert([5n]);
  rows.run(
    (function* () {
      yield builder.updateTable(qualify("payments")).set({ key: "other" });
    })(),
  );
  expect(() => rows.list()).toThrow(expect.objectContaining({ code: "StoreDamaged" }));
});

test("a filter with an empty list matches no rows, and compiles to SQL that PostgreSQL accepts", () => {
  using rows = openTable();
  rows.insert([1n]);
  expect(rows.run(table.take({ key: [] }, 1))).toEqual([]);
  const step = table.take({ key: [] }, 1).next();
  // SQLite accepts an empty list, but in PostgreSQL it is a syntax error.
  expect(step.done ? "" : compile("postgres", step.value).sql).not.toContain("()");
});

test("finds rows by more keys than one statement can hold", () => {
  using rows = openTable();
  rows.insert([5n, 6n]);
  const key = ["0", ...Array.from({ length: 70_000 }, (_, i) => `absent ${i}`), "1", "0"];
  expect(rows.run(table.find({ key })).map(({ value }) => value)).toEqual([5n, 6n]);
});
