import { u32le } from "@mobilecoin-ts/crypto";
import { expect, test, vi } from "vitest";
import { KeyIndex } from "./key-index.ts";
import { memoryStore } from "./memory-store.ts";
import { SealedStore } from "./sealed-store.ts";
import type { Store } from "./store.ts";

const seal = (store: Store) => new SealedStore({ store, secret: new Uint8Array(32) });
const open = (store: Store) => new KeyIndex(seal(store), "keys");
const range = (start: number, end: number) => Array.from({ length: end - start }, (_, i) => start + i);
const add = (store: Store, start: number, end: number) =>
  open(store).add(
    range(start, end).map((i) => [u32le(i), String(i)]),
    { start, end },
  );
const find = (store: Store, end: number) => open(store).find(range(0, end).map((i) => u32le(i)));
const listValues = (end: number) => range(0, end).map((i) => [String(i)]);

test("a large index is written in batches, and a lookup reads one path", async () => {
  const store = memoryStore();
  const [get, update, names] = [vi.spyOn(store, "get"), vi.spyOn(store, "update"), vi.spyOn(store, "names")];
  await add(store, 0, 5000);
  expect(update.mock.calls.length).toBeLessThan(150);
  expect(await find(store, 5001)).toEqual({
    values: [...listValues(5000), []],
    position: 5000,
    epoch: expect.any(String),
  });
  get.mockClear();
  await find(store, 1);
  expect(get.mock.calls.length).toBeLessThanOrEqual(3);
  expect(names).not.toHaveBeenCalled();
});

test("a key has a set of values, which may be larger than a node", async () => {
  const index = open(memoryStore());
  const values = range(0, 300).map(String);
  await index.add(values.map((value) => [u32le(0), value]));
  await index.add([[u32le(0), "7"]]);
  expect((await index.find([u32le(0)])).values[0]?.sort()).toEqual(values.sort());
});

test("the position does not skip items or move back", async () => {
  const store = memoryStore();
  for (const [start, end] of [
    [0, 2],
    [3, 4],
    [0, 1],
  ] as const)
    await add(store, start, end);
  expect((await find(store, 0)).position).toBe(2);
});

test("concurrent writers lose no entry", async () => {
  const store = memoryStore();
  await Promise.all(range(0, 4).map((i) => add(store, i * 200, (i + 1) * 200)));
  expect((await find(store, 800)).values).toEqual(listValues(800));
});

test("every entry before the position is found between any two writes", async () => {
  const store = memoryStore();
  const watched: Store = {
    ...store,
    async update(name, change) {
      const stored = await store.update(name, change);
      expect(await find(store, 350)).toEqual({
        values: listValues(350),
        position: 350,
        epoch: expect.any(String),
      });
      return stored;
    },
  };
  await add(watched, 0, 350);
});

test.each(["reader", "writer"])("a %s that finds a node missing resets the position", async (role) => {
  const store = memoryStore();
  await add(store, 0, 600);
  for (const digit of "01234567") await seal(store).update("keys", digit, () => undefined);
  if (role === "writer") await add(store, 600, 3000);
  expect((await find(store, role === "writer" ? 0 : 600)).position).toBe(0);
  await add(store, 0, 600);
  expect(await find(store, 600)).toEqual({
    values: listValues(600),
    position: 600,
    epoch: expect.any(String),
  });
});

test("dropped entries do not return when the index grows again", async () => {
  const store = memoryStore();
  await add(store, 0, 600);
  await open(store).drop();
  await add(store, 600, 1200);
  expect((await find(store, 600)).values.flat()).toEqual([]);
});
