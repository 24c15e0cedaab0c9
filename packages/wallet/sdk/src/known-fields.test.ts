import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { findFieldProblem, requireKnownFields } from "./known-fields.ts";

const check = (value: unknown) => findFieldProblem(value, "the options", ["to", "amount"], ["series"]);

class Model {
  get status() {
    return "new";
  }
}

class Order {
  readonly to = "alice";
  save() {}
}

test.each([
  [{ to: 1, memo: "secret" }, "unknown field `memo` in the options; pass only { to, amount }"],
  [{ memo: null, dryRun: false }, "unknown fields `memo`, `dryRun` in"],
  [new (class extends Model {})(), "`status`"],
  [Object.create({ approve() {} }), "`approve`"],
  [JSON.parse('{ "__proto__": 1 }'), "`__proto__`"],
  [{ ["x".repeat(51)]: 1 }, `\`${"x".repeat(50)}\``],
  [{ a: 1, b: 1, c: 1, d: 1, e: 1, f: 1 }, "`e` in"],
  ["text", "expected the options to be an object such as { to, amount }, got a string"],
  [null, "got null"],
  [() => {}, "got a function"],
  [[], "got a list or a map"],
  [new Map(), "got a list or a map"],
  [Promise.resolve(), "needs `await`"],
  [new AbortController().signal, "belongs in `signal`"],
  [new Date(0), "got an instance of Date"],
  [new URL("https://example.com"), "got an instance of URL"],
])("rejects value %#", (value, message) => {
  expect(check(value)).toContain(message);
});

test.each([
  {},
  { to: 1, series: 1, memo: undefined },
  new Order(),
  Object.create(null),
  runInNewContext("({ to: 1 })"),
])("accepts value %#", (value) => {
  expect(check(value)).toBeUndefined();
});

test("requireKnownFields throws a TypeError that names the call, and accepts an omitted argument", () => {
  expect(() => requireKnownFields("sync", { sinal: 1 }, "the options", ["signal"])).toThrow(
    new TypeError("sync: unknown field `sinal` in the options; pass only { signal }"),
  );
  expect(() => requireKnownFields("sync", undefined, "the options", ["signal"])).not.toThrow();
});
