import { createLogger } from "@mobilecoin-ts/service";
import { describe, expect, test } from "vitest";
import { ledgerOfStrangers, testEngine } from "../../testing/test-engine.ts";
import { nullable, text } from "../shared/values/results.ts";
import { type Method, method } from "./method.ts";
import * as take from "./values/parameters.ts";

async function call(target: Method, params: unknown, lines: string[] = []) {
  await using engine = await testEngine({ network: ledgerOfStrangers(1) });
  const facts = {
    ...{ version: "1.0.0", commit: "", network: { chainId: "", peers: [], txSources: [] } },
    tokenMetadata: async () => ({ verified: false, metadata: "" }),
  };
  const logger = createLogger({ name: "test", destination: { write: (line: string) => lines.push(line) } });
  return await target.call({ engine, facts, logger }, params);
}

describe("an idempotency key", () => {
  const keyed = method("build_and_submit_transaction", "submit", {
    spends: "order",
    summary: "Returns its key.",
    params: { idempotencyKey: take.optional(take.code) },
    result: { key: nullable(text) },
    run: (_context, { idempotencyKey }) => ({ key: idempotencyKey }),
  });

  test.each(["idempotency_key", "idempotencyKey", "Idempotency-Key", "IDEMPOTENCY_KEY", "idempotencykey"])(
    "is accepted as %s",
    async (name) => {
      expect(await call(keyed, { idempotency_key: null, [name]: "a" })).toEqual({ key: "a" });
    },
  );

  test("may be repeated with the same value, or be null", async () => {
    expect(await call(keyed, { idempotency_key: "a", idempotencyKey: "a" })).toEqual({ key: "a" });
    expect(await call(keyed, { idempotencyKey: null })).toEqual({ key: null });
  });

  test.each([
    [{ idempotency_key: "a", idempotencyKey: "b" }, /different values/],
    [{ idempotency_key: "" }, /is empty/],
    [{ idempotencyKey: " \n" }, /is empty/],
    [{ idempotencyKey: 7 }, /params.idempotency_key is not a string/],
  ])("is rejected in %j", async (params, message) => {
    await expect(call(keyed, params)).rejects.toThrow(message);
  });

  test.each(["order", "existing", "claim"] as const)(
    "is rejected by a method with spends: %s if it takes none",
    async (spends) => {
      const unkeyed = method("any_name", "submit", { spends, summary: "Does nothing.", run: () => ({}) });
      await expect(call(unkeyed, { idempotencyKey: "a" })).rejects.toThrow(
        /does not support idempotency_key/,
      );
      expect(await call(unkeyed, { idempotency_key: null })).toBeNull();
    },
  );
});

test("unknown parameters are accepted, and a bounded number of their names is logged", async () => {
  const version = method("version", "read", { summary: "Does nothing.", run: () => ({}) });
  const lines: string[] = [];
  const params = { idempotency_key: "secret value", "secret words as a name": 1, ["ab".repeat(16)]: 1 };
  await call(version, params, lines);
  await call(version, params, lines);
  await call(version, Object.fromEntries(Array.from({ length: 1000 }, (_, i) => [`name${i}`, i])), lines);
  await call(version, { another: 1 }, lines);
  const logged = lines.map((line) => JSON.parse(line).parameters);
  expect(logged).toEqual([
    ["idempotency_key", "(name withheld)"],
    Array.from({ length: 8 }, (_, i) => `name${i}`),
  ]);
  expect(lines.join()).not.toContain("secret");
});

test.each([
  [[], "params is not an object"],
  [{ items: null }, "params.items is missing"],
  [{ items: [["1", {}]] }, "params.items[0][1].token_id is missing"],
  [{ items: [["1"]] }, "params.items[0]"],
  [{ items: [[1.5, { token_id: 0 }]] }, "params.items[0][0] is not an integer"],
  [{ items: [["0x1", { token_id: 0 }]] }, "params.items[0][0] is not an integer"],
  [{ items: [["", { token_id: 0 }]] }, "params.items[0][0] is not an integer"],
  [{ items: [0, 0, 0] }, "params.items must have at most 2 items, got 3"],
  [{ items: [], data: "0g" }, "params.data is not hex"],
  [{ items: [], data: "000000" }, "params.data has more than 2 bytes"],
])("the error for %j names the parameter", async (params, message) => {
  const items = take.listOf(take.pairOf(take.u64, take.object({ tokenId: take.u64 })), 2);
  const target = method("version", "read", {
    summary: "Does nothing.",
    params: { items, data: take.optional(take.bytes(2)) },
    run: () => ({}),
  });
  await expect(call(target, params)).rejects.toMatchObject({
    code: "InvalidRequest",
    message: expect.stringContaining(message),
  });
});
