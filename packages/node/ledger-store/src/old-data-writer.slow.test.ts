import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { OldDataFile } from "./old-data-file.ts";
import { OldDataWriter } from "./old-data-writer.ts";

const directory = mkdtempSync(join(tmpdir(), "old-data-writer-"));
const file = join(directory, "data.mdb");

/** Returns a key that is long enough for a few hundred entries to need a deep tree. */
const keyOf = (i: number) => String(i).padStart(500, "0");

/** The tables, by name: every tree size up to three levels, and values around the sizes that need more pages. */
const tables = new Map<string, (readonly [key: string, value: string])[]>([
  ...Array.from({ length: 80 }, (_, count) => {
    return [`count${count}`, Array.from({ length: count }, (_, i) => [keyOf(i), "v"] as const)] as const;
  }),
  ["sizes", [0, 1, 1_529, 1_530, 1_531, 4_080, 4_081, 70_000].map((size, i) => [keyOf(i), "v".repeat(size)])],
]);

beforeAll(() => {
  using writer = new OldDataWriter(file);
  for (const [name, entries] of tables) {
    const add = writer.createTable(name);
    for (const [key, value] of entries) add(Buffer.from(key), Buffer.from(value));
  }
  writer.finish();
});
afterAll(() => rmSync(directory, { recursive: true }));

test("the reader returns what was written", () => {
  using old = new OldDataFile(file);
  for (const [name, entries] of tables) {
    expect([...old.table(name)].map((entry) => entry.map((bytes) => `${Buffer.from(bytes)}`))).toEqual(
      entries,
    );
    expect(old.entryCount(name)).toBe(entries.length);
  }
});

// `mdb_dump` is in Debian's lmdb-utils package.
const hasOldLmdb = /^LMDB 0\.9\./.test(spawnSync("mdb_dump", ["-V"], { encoding: "utf8" }).stdout ?? "");

test.skipIf(!hasOldLmdb)("LMDB 0.9 reads what was written", () => {
  const { stdout, stderr } = spawnSync("mdb_dump", ["-a", "-p", directory], {
    encoding: "utf8",
    maxBuffer: 1 << 24,
  });
  expect(stderr).toBe("");
  const dumped = stdout.matchAll(/^database=(.*?)\n.*?^HEADER=END\n(.*?)^DATA=END/gms);
  expect(new Map([...dumped].map(([, name, lines]) => [name, lines]))).toEqual(
    new Map(
      [...tables].map(([name, entries]) => [
        name,
        entries.map(([key, value]) => ` ${key}\n ${value}\n`).join(""),
      ]),
    ),
  );
});

test("rejects keys that are out of order", () => {
  using writer = new OldDataWriter(join(directory, "unordered.mdb"));
  const add = writer.createTable("table");
  add(Uint8Array.of(2), Uint8Array.of());
  expect(() => add(Uint8Array.of(1), Uint8Array.of())).toThrow("ascending order");
});
