import { expect, test } from "vitest";
import { ValueTable } from "./canonical.ts";
import { type System, search } from "./search.ts";

/** Counts modulo 10, in steps of 1 or 3 that may be doubled. */
const createCounter = (forbidden?: number): System<number, string> => ({
  initial: 0,
  identify: String,
  async advance(count, choose) {
    const step = choose([1, 3]) * choose([1, 2]);
    return { state: (count + step) % 10, log: [`add ${step}`] };
  },
  findViolation: (count) => (count === forbidden ? "forbidden" : undefined),
});

test("the search tries every combination of choices in every state", async () => {
  expect(await search(createCounter())).toMatchObject({ states: 10, transitions: 40 });
});

test("the counterexample is a shortest one", async () => {
  const { counterexample } = await search(createCounter(9));
  expect(counterexample).toEqual({ violation: "forbidden", steps: [["add 3"], ["add 6"]] });
});

test("values have the same id only if all of their contents are equal", () => {
  const values = new ValueTable();
  const failure = (code: string) => Object.assign(new Error("failed"), { code });
  const create = () => [
    ...[1, 1n, "1", [1], [[1]], { a: 1 }, { b: 1 }, { a: { b: 1 } }, Uint8Array.of(1), Uint8Array.of(2)],
    ...[new Map([[1, 1]]), new Map([[1, 2]]), failure("a"), failure("b")],
  ];
  const ids = create().map((value) => values.identify(value));
  expect(new Set(ids).size).toBe(ids.length);
  expect(create().map((value) => values.identify(value))).toEqual(ids);
  expect(values.share({ a: 1, b: 2 })).toBe(values.share({ b: 2, a: 1, c: undefined }));
  expect(() => values.identify({ items: new Set() })).toThrow("cannot compare instances of Set");
});
