import { existsSync, writeFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { expect, test } from "vitest";
import { resourceExhaustionOf } from "./resource-exhaustion.ts";

const errorWith = (fields: object, cause?: unknown) => Object.assign(new Error("failed", { cause }), fields);

function thrownBy(run: () => void): unknown {
  try {
    return run();
  } catch (error) {
    return error;
  }
}

test.skipIf(!existsSync("/dev/full"))(
  "takes the path from an outer error if a failed write names none",
  () => {
    const cause = thrownBy(() => writeFileSync("/dev/full", "x"));
    expect(resourceExhaustionOf(errorWith({ data: { file: "/dev/full" } }, cause))).toEqual({
      resource: "disk",
      code: "ENOSPC",
      path: "/dev/full",
    });
  },
);

test("recognizes SQLite's error for a full disk", () => {
  using database = new DatabaseSync(":memory:");
  const error = thrownBy(() => database.exec("PRAGMA max_page_count = 1; CREATE TABLE t (a)"));
  expect(resourceExhaustionOf(error)).toMatchObject({ resource: "disk" });
});

test.each([
  ["a quota", errorWith({ code: "EDQUOT", path: "/a" }), { resource: "disk", code: "EDQUOT", path: "/a" }],
  ["LMDB's error number", errorWith({ code: 28 }), { resource: "disk", code: "ENOSPC" }],
  [
    "one of several connection attempts",
    errorWith({}, new AggregateError([errorWith({ code: "ECONNREFUSED" }), errorWith({ code: "EMFILE" })])),
    { resource: "openFiles", code: "EMFILE" },
  ],
])("recognizes %s", (_, error, expected) => {
  expect(resourceExhaustionOf(error)).toEqual(expected);
});

test("ignores messages, other uses of the same codes, and cycles", () => {
  const cycle = new Error("cycle");
  cycle.cause = cycle;
  const others = [
    new Error("the server said ENOSPC"),
    new DOMException("code 23", "TimeoutError"),
    errorWith({ code: "ENOSPC", syscall: "watch" }),
    cycle,
    "EMFILE",
  ];
  for (const error of others) expect(resourceExhaustionOf(error)).toBeUndefined();
});
