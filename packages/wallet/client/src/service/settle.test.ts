import { expect, test } from "vitest";
import type { SettleOptions } from "./client-types.ts";
import { readSettlement, settle } from "./settle.ts";

const SENT = "a request was sent";
const REQUEST = { account_id: "a", idempotency_key: "k", recipient_public_address: "b", amount: "1 MOB" };

/** Settles a request whose fields the types may not allow, against a service whose every call fails with `SENT`. */
async function settleWith(fields: object, options: SettleOptions = {}) {
  const fail = () => Promise.reject(new Error(SENT));
  const calls = { create: fail, get: fail, cancel: fail };
  const checked = readSettlement({ ...REQUEST, ...fields }, options);
  return settle(calls, checked.request, checked.options, new AbortController().signal);
}

test.each(["NaN MOB", "1e-7 MOB", undefined, null, Number.NaN, { value: Number.NaN, tokenId: 0n }])(
  "sends nothing for the amount %s, unless it cancels",
  async (amount) => {
    await expect(settleWith({ amount })).rejects.toThrow(TypeError);
    await expect(settleWith({ amount }, { cancel: true })).rejects.toThrow(SENT);
  },
);

test.each([
  ["1.5", 'its token, got "1.5": correct it'],
  [2, "its token: correct it"],
])("rejects the amount %s, which has no token, even if it cancels", async (amount, message) => {
  for (const cancel of [false, true])
    await expect(settleWith({ amount }, { cancel })).rejects.toThrow(message);
});

test.each(["1 MOB", "two MOB", { value: 1n, tokenId: 0n }])(
  "continues with the amount %s",
  async (amount) => {
    await expect(settleWith({ amount })).rejects.toThrow(SENT);
  },
);

test.each([
  undefined,
  null,
  7,
  {},
  "undefined",
  "null",
  "NaN",
  "[object Object]",
  "",
  " \n",
  "mob:///b58/undefined",
])("sends nothing for the recipient %j, unless it cancels", async (recipient_public_address) => {
  await expect(settleWith({ recipient_public_address })).rejects.toThrow(TypeError);
  await expect(settleWith({ recipient_public_address }, { cancel: true })).rejects.toThrow(SENT);
});

test.each(["not an address", "3xNaN4true9nuLL"])(
  "continues with the recipient %s",
  async (recipient_public_address) => {
    await expect(settleWith({ recipient_public_address })).rejects.toThrow(SENT);
  },
);

test.each([
  { status: "open" },
  { note: null },
  { dry_run: false },
  { amount: { value: 1n, tokenId: 0n, unit: "usd" } },
])("sends nothing for an unknown field, even if it cancels (%#)", async (fields) => {
  for (const cancel of [false, true])
    await expect(settleWith(fields, { cancel })).rejects.toThrow("unknown field");
});

test("accepts the options of one attempt only if it cancels", async () => {
  await expect(settleWith({ fee_value: 1 })).rejects.toThrow("unknown field `fee_value`");
  await expect(settleWith({ fee_value: 1 }, { cancel: true })).rejects.toThrow(SENT);
});

test.each([
  [{ idempotency_key: " " }, "needs an idempotency_key"],
  [{ account_id: undefined }, "the account's id"],
])("sends nothing for %j, even if it cancels", async (fields, message) => {
  await expect(settleWith(fields, { cancel: true })).rejects.toThrow(message);
});

test.each(["order-undefined", "order-[object Object]"])(
  "sends nothing for the key %s, unless it cancels",
  async (idempotency_key) => {
    await expect(settleWith({ idempotency_key })).rejects.toThrow("other payments may share it");
    await expect(settleWith({ idempotency_key }, { cancel: true })).rejects.toThrow(SENT);
  },
);
