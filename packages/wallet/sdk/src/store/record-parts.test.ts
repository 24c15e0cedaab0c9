import { expect, test, vi } from "vitest";
import { PiecedList } from "./content-pieces.ts";
import { memoryStore } from "./memory-store.ts";
import { SealedStore } from "./sealed-store.ts";

const secret = new Uint8Array(32);
const pieces = (...values: number[]) => values.map((value) => ({ encode: () => Uint8Array.of(value) }));

test("replacing a long record does not list the store's names", async () => {
  const store = memoryStore();
  await new SealedStore({ store, secret }).replace("state", "", pieces(1, 2, 3, 4, 5));
  const names = vi.spyOn(store, "names");
  await new SealedStore({ store, secret }).replace("state", "", pieces(1, 2, 3, 6, 7));
  expect(names).not.toHaveBeenCalled();
  expect(await store.names("")).toHaveLength(1 + 5);
});

test("the parts of an interrupted write are removed by the next write", async () => {
  const store = memoryStore();
  const sealed = new SealedStore({ store, secret });
  await sealed.replace("state", "", pieces(1, 2, 3, 4, 5));
  const crash = {
    encode: () => {
      throw new Error("crash");
    },
  };
  await expect(sealed.replace("state", "", [...pieces(6, 7, 8, 9), crash])).rejects.toThrow("crash");
  await new SealedStore({ store, secret }).replace("state", "", pieces(1, 2, 3, 4, 6));
  expect(await sealed.get("state", "")).toEqual(Uint8Array.of(1, 2, 3, 4, 6));
  expect(await store.names("")).toHaveLength(1 + 5);
});

test("a stored piece with a digest is not encoded again by another process", async () => {
  const store = memoryStore();
  const encode = vi.fn(() => Uint8Array.of(9));
  for (const first of [0, 1]) {
    const content = [...pieces(first, 2, 3, 4), { digest: new Uint8Array(32), encode }];
    await new SealedStore({ store, secret }).replace("state", "", content);
  }
  expect(encode).toHaveBeenCalledTimes(1);
  expect(await new SealedStore({ store, secret }).get("state", "")).toEqual(Uint8Array.of(1, 2, 3, 4, 9));
});

test("removing the first item of a list leaves its later pieces unchanged", () => {
  const list = new PiecedList<number>((items) => new Uint8Array(items.length));
  const items = Array.from({ length: 1024 }, (_, i) => i);
  const before = list.piecesOf(items);
  const after = list.piecesOf(items.slice(1));
  expect(after.filter((piece) => !before.includes(piece)).map((piece) => piece.encode().length)).toEqual([
    255,
  ]);
  expect(after).toHaveLength(4);
});
