import { AccountKey } from "@mobilecoin-ts/account";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { CallName } from "./call-table.ts";
import { checkAction, checkCall } from "./check-call.ts";

const address = AccountKey.random().defaultSubaddress;
const to = String(address);
const order = { to, amount: "1 MOB" };
const bare = { to, amount: 5n };
const custom = { to, amount: { value: 5n, tokenId: 8192n } };
const key = { idempotencyKey: "order-1" };
const { signal } = new AbortController();
const twice = (row: object) => [row, row];

/** A row whose columns are inherited getters, like those of an ORM. */
class Row {
  get to() {
    return to;
  }
  get amount() {
    return "1 MOB";
  }
  get maxFee() {
    return "0.01 MOB";
  }
  approve() {}
}

beforeEach(() => void vi.spyOn(console, "warn").mockImplementation(() => {}));
afterEach(() => vi.restoreAllMocks());

const REJECTED: readonly (readonly [CallName, readonly unknown[], string])[] = [
  [
    "pay",
    [order, "order-1"],
    "expected the options to be an object such as { idempotencyKey }, got a string",
  ],
  ["pay", [order, 0], "got a number"],
  ["pay", [order, [key]], "got a list or a map"],
  ["pay", [order, Promise.resolve(key)], "needs `await`"],
  ["pay", [order, signal], "belongs in `signal`"],
  ["pay", [to], "expected the payee to be an object such as { to, amount }, got a string"],
  ["pay", [[order, null]], "got null"],
  ["pay", [order, undefined, key], "`idempotencyKey` has no effect in an extra argument"],
  ["pay", [order, {}, "order-1"], "expected at most 2 arguments"],
  [
    "pay",
    [{ ...order, ...key }],
    "pay(payee, options): `idempotencyKey` has no effect in the first argument; pass `idempotencyKey` in the options",
  ],
  ["pay", [{ ...order, idempotencyKey: 42 }], "in the options"],
  ["pay", [{ ...order, ...key }, { idempotencyKey: "order-2" }], "in the options"],
  ["pay", [[order, { ...order, IDEMPOTENCY_KEY: "1" }]], "`IDEMPOTENCY_KEY`"],
  ["pay", [{ ...order, options: key }], "`idempotencyKey`"],
  ["pay", [{ ...order, from: 7n }], "`from` in the options"],
  ["pay", [{ ...order, max_fee: "0.01 MOB" }], "`maxFee` in the options"],
  ["pay", [{ ...order, maxFee: "0.01 MOB" }, { maxFee: "0.02 MOB" }], "`maxFee` in the options"],
  ["pay", [{ ...order, maxFee: "1 eUSD" }, { maxFee: { value: 1_000_000n, tokenId: 0n } }], "`maxFee`"],
  ["pay", [{ ...order, fee: { value: 1n, tokenId: 0n } }], "`fee` in the options"],
  ["pay", [{ ...custom, maxFee: "0.01 MEOW" }], "`maxFee` in the options"],
  ["pay", [{ ...order, inputs: [new Uint8Array(32)] }], "`inputs`"],
  ["pay", [{ ...order, inputs: [Uint8Array.of(1)] }, { inputs: [Uint8Array.of(2)] }], "`inputs`"],
  ["pay", [{ ...order, memos: "none" }], "`memos`"],
  ["pay", [{ ...order, memos: { sender: 1n } }], "`memos`"],
  ["pay", [{ ...order, authorize() {} }], "`authorize`"],
  ["pay", [{ ...order, signal }], "`signal`"],
  ["pay", [{ ...order, pollInterval: 5 }], "`pollInterval`"],
  ["pay", [{ ...bare, token_id: 1 }], "pass `tokenId` in the payee"],
  ["pay", [{ to, value: 5n }], "pass `amount` in the payee"],
  ["pay", [new Row()], "`maxFee`"],
  ["pay", [{ ...order, total: 2n, ...key }], "`idempotencyKey`"],
  ["pay", [order, { idempotency_key: "1" }], "`idempotency_key` has no effect in the options"],
  ["pay", [order, { idempotencyId: "1" }], "pass `idempotencyKey`"],
  ["pay", [order, { idempotent: true }], "pass `idempotencyKey`"],
  ["pay", [order, { nonce: 5 }], "pass `idempotencyKey`"],
  ["pay", [order, { headers: { "Idempotency-Key": "1" } }], "has no effect in `headers`"],
  ["pay", [order, { feeLimit: 0.01 }], "pass `maxFee`"],
  ["pay", [order, { maxFeePerGas: "100" }], "pass `maxFee`"],
  ["pay", [order, { chnageTo: 1n }], "pass `changeTo`"],
  ["pay", [order, { changeAddress: to }], "pass `changeTo`"],
  ["pay", [order, { expiresAt: new Date() }], "pass `tombstoneBlock`"],
  ["pay", [order, { approve() {} }], "pass `authorize`"],
  ["pay", [order, { memo: "none" }], "pass `memos`"],
  ["pay", [order, { memos: "Rent" }], "payments cannot carry text"],
  ["pay", [order, { amount: "2 MOB" }], "pass `amount` in the payee"],
  ["pay", [order, { currency: "eUSD" }], "pass `tokenId` in the payee"],
  ["pay", [bare, { tokenId: 1n }], "pass `tokenId` in the payee"],
  ["pay", [[order, { ...order, amount: "2 MOB" }], { amount: "1 MOB" }], "`amount`"],
  ["pay", [order, { reserve: "5 MOB" }], "does not accept `reserve`; remove it"],
  ["pay", [order, { dry_run: true }], "use `quote` or `prepare`"],
  ["pay", [order, { broadcast: false }], "use `quote` or `prepare`"],
  ["pay", twice({ ...order, idempotencyId: "1" }), "pass `idempotencyKey`"],
  ["pay", twice({ ...order, feeLimit: "0.01 MOB" }), "pass `maxFee`"],
  ["pay", [{ ...order, memos: "history" }, { memos: "none" }], "`memos`"],
  ["pay", [{ ...order, authorize() {} }, { authorize() {} }], "`authorize`"],
  ["pay", [{ ...order, signal }, { signal: new AbortController().signal }], "`signal`"],
  ["pay", [{ ...order, inputs: [Uint8Array.of(1, 2)] }, { inputs: [Uint8Array.of(1, 3)] }], "`inputs`"],
  ["pay", [{ ...bare, tokenId: 1n, token_id: 0 }], "pass `tokenId` in the payee"],
  ["pay", [order, { subaddress: 7 }], "pass `from`"],
  ["pay", [order, { recipient: AccountKey.random().defaultSubaddress }], "pass `to` in the payee"],
  ["pay", twice({ to, currency: "eUSD" }), "pass `tokenId` in the payee"],
  ["sweep", [{ ...address, from: 7n }], "does not accept `from`"],
  ["submit", ["order-1", { ...key, max_fee: 1n }], "pass `maxFee`"],
  ["gifts.create", [{ value: 5n, token_id: 1n }, { tokenId: 0n }], "`token_id`"],
  ["pay", [{ ...bare, token: 1n }], "pass `tokenId` in the payee"],
  ["pay", [{ ...bare, token: { id: 1n } }], "pass `tokenId` in the payee"],
  ["pay", [{ ...bare, currency: "eUSD" }], "pass `tokenId` in the payee"],
  ["pay", [{ ...order, idempotencyId: "1" }], "pass `idempotencyKey` in the options"],
  ["pay", [{ ...order, dryRun: true }], "use `quote` or `prepare`"],
  ["pay", [{ destination: to, amount: "1 MOB" }], "has no `to`"],
  ["pay", [{ ...order, idempotency_key: "1" }, key], "the two values differ"],
  ["pay", [order, { idempotencyKey: 42 }], "String(id)"],
  ["pay", twice({ ...order, from: 7 }), "a bigint, such as 7n"],
  ["pay", [order, { account: { address } }], "does not accept `account`"],
  ["sweep", [to, { minimum: 50n }], "pass `reserve`"],
  ["submit", [Promise.resolve()], "needs `await`"],
  ["cancel", [undefined], "got undefined"],
  ["gifts.claim", [{ code: "code" }], "expected the code"],
  ["swaps.accept", [new Uint8Array(), { partial: { fill: 1n } }], "pass `fill`"],
  ["checkPayment", [order, { key: "order-1" }], "pass `idempotencyKey`"],
  ["sweep", [to, { keep: 50 }], "pass `reserve`"],
  ["sweep", [to, { float: "50 MOB" }], "pass `reserve`"],
  ["sweep", [to, { buffer: 50n }], "pass `reserve`"],
  ["sweep", [to, { from: "alice" }], "does not accept `from`; a sweep spends from the whole account"],
  ["sweep", [to, { authorize() {} }], "does not accept `authorize`"],
  ["sweep", [{ to, ...key }], "pass its value as the first argument"],
  ["merge", [{ amount: "1 MOB", maxFee: 1n }], "pass `maxFee` in the options"],
  ["merge", [{ amount: "1 MOB", from: 7n }], "does not accept `from`"],
  ["merge", [{ amount: "1 MOB" }, { outputs: 1 }], "pass `outputs` in the goal"],
  ["submit", ["order-2", key], "as the first argument"],
  ["submit", ["order-1", { from: 7n }], "pass it to `prepare`"],
  ["cancel", [{ id: "17", ...key }], "as the first argument"],
  ["cancel", [{ id: "order-1", maxFee: 1n }], "pass `maxFee` in the options"],
  ["cancel", [{ key: "order-1" }], "got an object without its id"],
  ["adopt", ["order-1", {}, { sent: true }], "pass `isSent`"],
  ["gifts.create", [{ value: 5n, tokenId: 0n, note: "Hi" }], "pass `note` in the options"],
  ["gifts.create", [{ value: 5n, tokenId: 0n, from: 7n }], "does not accept `from`"],
  ["gifts.create", ["1 MOB", { to }], "does not accept `to`"],
  ["gifts.claim", ["code", { changeTo: 7n }], "pass `subaddress`"],
  ["swaps.offer", ["1 MOB", "1 eUSD", key], "does not accept `idempotencyKey`"],
  ["swaps.offer", ["1 MOB", "1 eUSD", { minFill: "0.5 MOB" }], "pass `partial`"],
  ["swaps.offer", ["1 MOB", "1 eUSD", { partial: true }], "with a `minFill`"],
  ["swaps.accept", [{ bytes: new Uint8Array(), fill: "1 MOB" }], "pass `fill` in the options"],
  ["swaps.accept", [new Uint8Array(), { amount: "1 MOB" }], "pass `fill`"],
];

test.each(REJECTED.map(([name, args, message], row) => ({ name, args, message, row })))(
  "$row: $name reports $message",
  ({ name, args, message }) => {
    expect(() => checkCall(name, args)).toThrow(
      expect.objectContaining({
        code: "InvalidPayment",
        message: expect.stringContaining(message),
        data: { outcome: "unknown" },
      }),
    );
  },
);

const cyclic: Record<string, unknown> = { ...order };
cyclic.options = cyclic;

const ACCEPTED: readonly (readonly [CallName, readonly unknown[]])[] = [
  ["pay", [order, null]],
  ["pay", [order, undefined, 0, [order]]],
  ["pay", [order, key, "order-1"]],
  ["pay", [{ ...order, from: "alice", memo: "Rent", memos: "Rent", series: "A", reserve: 5n }]],
  [
    "pay",
    [{ ...order, from: 7, fee: "0.30 USD", maxFee: 0.5, inputs: [], signal: "green", authorize: true }],
  ],
  ["pay", [{ ...order, idempotencyKey: null, idempotency_key: "", maxFee: undefined }]],
  ["pay", [{ ...order, idempotency_key: "order-1" }, key]],
  ["pay", [{ ...order, idempotency_key: 42 }, { idempotencyKey: "42" }]],
  ["pay", [{ ...order, options: key }, key]],
  ["pay", [{ ...order, maxFee: "0.01 MOB" }, { maxFee: 10_000_000_000n }]],
  ["pay", [{ ...order, inputs: [Uint8Array.of(1)] }, { inputs: [Uint8Array.of(1)] }]],
  ["pay", [{ ...order, value: 5n, metadata: key }]],
  ["pay", [{ ...bare, token_id: "0" }]],
  ["pay", [{ to, token_id: 1 }]],
  ["pay", [{ ...order, total: 2n, fee: 1n }]],
  [
    "pay",
    twice({ ...order, ...key, key: "other", memo: "Rent", memos: "Rent", recipient: "Alice", feeLimit: 3 }),
  ],
  ["pay", twice({ ...bare, token_id: 0 })],
  ["pay", twice(new Row())],
  ["pay", twice(cyclic)],
  ["pay", [order, { to: address, amount: 10n ** 12n, tokenId: 0n, currency: "MOB" }]],
  ["pay", [order, { ...key, idempotency_key: "order-1", max_fee: null }]],
  [
    "pay",
    [order, { source: "web", token: "secret", attempt: 2, approved: true, dryRun: false, note: "Rent" }],
  ],
  ["pay", [order, { metadata: key, customerId: 5n, memos: {} }]],
  ["quote", [order, { ...key, signal, tombstoneDistance: undefined, dryRun: true }]],
  ["pay", [{ ...order, inputs: ["a"], pollInterval: "daily" }, { memos: "none" }]],
  ["pay", [{ ...order, maxFee: { value: 1n, tokenId: 0n } }, { maxFee: 1n }]],
  [
    "pay",
    [
      { to, amount: "5 MEOW" },
      { amount: "5 MEOW", token: 5.5, source: "v2", account: "2nd" },
    ],
  ],
  ["swaps.offer", ["1 MOB", "1 eUSD", { partial: { minFill: 1n } }]],
  [
    "pay",
    [
      { ...order, currency: "eUSD", idempotencyId: "1" },
      { ...key, memo: "Rent", key: "1", limit: 10 },
    ],
  ],
  ["pay", [{ ...bare, currency: "MOB", label: "eUSD" }]],
  ["sweep", [to, { id: 5n, userId: 5n, created_at: 5n }]],
  ["quote", [order, { tombstoneDistance: 100n }]],
  ["sweep", [address, { to, from: null, retries: 3, label: "50", startedAt: "2027-01-04T10:00:00Z" }]],
  ["merge", twice({ ...order, ...key })],
  [
    "submit",
    [
      { id: "order-1", from: 7n },
      { ...key, from: 7n },
    ],
  ],
  ["gifts.create", ["1 MOB", { amount: "1 MOB", from: "Alice", to: "Bob" }]],
  ["gifts.create", [{ value: 5n, tokenId: 1n }]],
  ["gifts.claim", ["code", key]],
  ["swaps.offer", ["1 MOB", "1 eUSD", { partial: false, maxFee: 1n }]],
];

test.each(ACCEPTED.map(([name, args], row) => ({ name, args, row })))(
  "$row: $name passes",
  ({ name, args }) => {
    expect(checkCall(name, args)[0]).toBe(args[0]);
  },
);

test("the returned options have only the known fields, including inherited and internal ones", () => {
  const options = Object.assign(new Row(), { series: "A", from: null, label: "Rent" });
  expect(checkCall("pay", [order, options])).toStrictEqual([order, { maxFee: "0.01 MOB", series: "A" }]);
  expect(checkCall("pay", [order, null])).toStrictEqual([order, undefined]);
});

test("other options cause one warning, which has their names but not their values", () => {
  for (let i = 0; i < 2; i++) checkCall("pay", [order, { amount: "1 MOB", traceId: "secret", tenant: 1 }]);
  expect(vi.mocked(console.warn).mock.calls).toEqual([
    ["MobileCoin: pay ignores the unknown options `traceId`, `tenant`"],
  ]);
});

test("a hook's options may have only its key, or values that the call repeats", () => {
  const check = (args: readonly unknown[], hookOptions: unknown) => () =>
    checkCall("pay", args, { hookOptions });
  expect(check([order], "order-1")).toThrow("the options of `usePayment` to be an object");
  expect(check([order], { idempotency_key: "1" })).toThrow("no effect in the options of `usePayment`");
  expect(check([order], { maxFee: 1n })).toThrow("pass `maxFee` in the options");
  expect(check([{ ...order, ...key }], { ...order, ...key })).not.toThrow();
});

test("submit accepts the object with which the payment was prepared, but not a copy", () => {
  const options = { from: 7n };
  checkCall("prepare", [order, options]);
  expect(checkCall("submit", ["generated", options])).toEqual(["generated", {}]);
  expect(() => checkCall("submit", ["generated", { ...options }])).toThrow("pass it to `prepare`");
});

test("a payee's limit in a form that the option rejects causes a warning", () => {
  checkCall("pay", [{ ...order, Max_Fee: 0.1 }]);
  expect(console.warn).toHaveBeenCalledWith(expect.stringContaining("`Max_Fee`"));
});

test("an action rejects a limit, but not an event", () => {
  expect(() => checkAction("confirm", [{ maxFee: 1n }])).toThrow("pass it to `pay` or `review`");
  expect(() => checkAction("confirm", [{ key: "Enter", target: {} }, "text"])).not.toThrow();
});
