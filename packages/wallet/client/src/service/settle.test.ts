import { expect, test } from "vitest";
import type { SettleOptions } from "./client-types.ts";
import { settle } from "./settle.ts";

const SENT = "a request was sent";
const REQUEST = { account_id: "a", idempotency_key: "k", recipient_public_address: "b", amount: "1 MOB" };

/** Settles a request whose fields the types may not allow, against a service whose every call fails with `SENT`. */
function settleWith(fields: object, options: SettleOptions = {}) {
  const fail = () => Promise.reject(new Error(SENT));
  const calls = { create: fail, get: fail, cancel: fail };
  return settle(calls, { ...REQUEST, ...fields }, options, new AbortController().signal);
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
