import { AccountKey } from "@mobilecoin-ts/account";
import { wallClock } from "@mobilecoin-ts/runtime";
import { afterEach, expect, test, vi } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { FEE, ledgerOfStrangers, MOB, OTHER_FEE, QUICKLY, walletOf } from "../testing/people.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import { LEASE_MS } from "./model/lease-time.ts";

const alice = AccountKey.random();
const to = AccountKey.random().defaultSubaddress;
const amount = 6n * MOB + MOB / 2n;

afterEach(() => vi.restoreAllMocks());

/** Returns a ledger with 44 outputs, so that a transaction has four inputs at first, and `amount` needs one merge. */
function fragment(outputs: number, otherOutputs = 0) {
  const ledger = ledgerOfStrangers(44 - outputs - otherOutputs);
  ledger.fund(alice.defaultSubaddress, Array<bigint>(outputs).fill(MOB));
  if (otherOutputs > 0) ledger.fund(alice.defaultSubaddress, Array<bigint>(otherOutputs).fill(MOB), 1n);
  return ledger;
}

/** Pays as a confirmed review does. */
async function withdraw(
  wallet: OpenWallet,
  idempotencyKey: string,
  { value = amount, tokenId = 0n, merges = 1, check = async () => {} } = {},
) {
  const savesCall = { merges, onSaved: () => {}, check };
  const payment = await wallet.pay({ to, amount: value, tokenId }, { idempotencyKey, savesCall, ...QUICKLY });
  await payment.confirmed(QUICKLY);
}

/** Starts a withdrawal, and suspends it between its merge and its payment. */
async function suspendAfterMerge(wallet: OpenWallet, idempotencyKey: string) {
  const merged = Promise.withResolvers<void>();
  const resumed = Promise.withResolvers<void>();
  let checks = 0;
  const check = async () => {
    if (++checks !== 2) return;
    merged.resolve();
    await resumed.promise;
  };
  const paid = withdraw(wallet, idempotencyKey, { check });
  await merged.promise;
  return () => {
    resumed.resolve();
    return paid;
  };
}

const readTotal = async (wallet: OpenWallet, tokenId = 0n) => (await wallet.sync()).balance(tokenId).total;

test.each([1, 2])(
  "withdrawals that need nearly all funds are paid with their approved merges (wallets: %d)",
  async (count) => {
    const ledger = fragment(20);
    const store = memoryStore();
    await using first = await walletOf(alice, ledger, store);
    await using second = await walletOf(alice, ledger, store);
    expect((await first.quote({ to, amount })).merges).toBe(1);
    const wallets = [first, count === 1 ? first : second, first];
    await Promise.all(wallets.map((wallet, i) => withdraw(wallet, `withdrawal ${i}`)));
    expect(await readTotal(first)).toBe(20n * MOB - 3n * (amount + 2n * FEE));
  },
);

test("withdrawals of two tokens do not fail each other", async () => {
  await using wallet = await walletOf(alice, fragment(14, 7));
  await Promise.all([0n, 1n, 0n].map((tokenId, i) => withdraw(wallet, `withdrawal ${i}`, { tokenId })));
  expect(await readTotal(wallet)).toBe(14n * MOB - 2n * (amount + 2n * FEE));
  expect(await readTotal(wallet, 1n)).toBe(7n * MOB - amount - 2n * OTHER_FEE);
});

test("two calls with one key pay once", async () => {
  await using wallet = await walletOf(alice, fragment(20));
  await Promise.all([withdraw(wallet, "same"), withdraw(wallet, "same")]);
  expect(await readTotal(wallet)).toBe(20n * MOB - amount - 2n * FEE);
});

test("if the funds suffice for only one withdrawal, that one is paid", async () => {
  await using wallet = await walletOf(alice, fragment(10));
  const results = await Promise.allSettled([withdraw(wallet, "first"), withdraw(wallet, "second")]);
  expect(results.filter(({ status }) => status === "rejected")).toMatchObject([
    { reason: { code: "InsufficientFunds" } },
  ]);
});

test("a withdrawal that needs more merges than were approved sends none", async () => {
  const ledger = fragment(20);
  await using wallet = await walletOf(alice, ledger);
  await expect(withdraw(wallet, "large", { value: 9n * MOB })).rejects.toMatchObject({
    code: "WouldNeedDefragmentation",
    data: { merges: 2 },
  });
  expect(ledger.proposed).toEqual([]);
});

test("other wallets leave a merged output to its payment, until its lease expires", async () => {
  const ledger = fragment(20);
  const store = memoryStore();
  await using first = await walletOf(alice, ledger, store);
  await using second = await walletOf(alice, ledger, store);
  const resume = await suspendAfterMerge(first, "first");
  expect((await second.quote({ to, amount })).merges).toBe(1);
  // The other outputs cannot pay this amount and its fee.
  await expect(second.quote({ to, amount: 16n * MOB })).resolves.toMatchObject({ amount: 16n * MOB });
  const later = vi.spyOn(wallClock, "now").mockReturnValue(wallClock.now() + Number(LEASE_MS));
  expect((await second.quote({ to, amount })).merges).toBe(0);
  later.mockRestore();
  await withdraw(second, "second");
  await resume();
  expect(await readTotal(first)).toBe(20n * MOB - 2n * (amount + 2n * FEE));
});

test("a retry in another wallet uses the merged output of a call that never ends", async () => {
  const ledger = fragment(20);
  const store = memoryStore();
  await using first = await walletOf(alice, ledger, store);
  await using second = await walletOf(alice, ledger, store);
  const resume = await suspendAfterMerge(first, "same");
  await withdraw(second, "same", { merges: 0 });
  await resume();
  expect(await readTotal(second)).toBe(20n * MOB - amount - 2n * FEE);
});

test("a failed call releases its merged output", async () => {
  await using wallet = await walletOf(alice, fragment(20));
  const check = vi
    .fn(async () => {})
    .mockResolvedValueOnce()
    .mockRejectedValueOnce(new Error("withdrawn"));
  await expect(withdraw(wallet, "failed", { check })).rejects.toThrow("withdrawn");
  expect((await wallet.quote({ to, amount })).merges).toBe(0);
});

test("a sweep waits for an earlier withdrawal and its merge", async () => {
  await using wallet = await walletOf(alice, fragment(10));
  const started = Promise.withResolvers<void>();
  const paid = withdraw(wallet, "withdrawal", { check: async () => started.resolve() });
  await started.promise;
  await (await wallet.sweep(to, { idempotencyKey: "sweep", ...QUICKLY })).confirmed(QUICKLY);
  await paid;
  expect(await readTotal(wallet)).toBe(0n);
});

test("concurrent calls of `merge` prepare one payment each", async () => {
  await using wallet = await walletOf(alice, fragment(20));
  const mergeAndPay = async (idempotencyKey: string) => {
    for await (const step of wallet.merge({ amount }, QUICKLY)) await step.approve();
    await (await wallet.pay({ to, amount }, { idempotencyKey, ...QUICKLY })).confirmed(QUICKLY);
  };
  await Promise.all(["first", "second"].map(mergeAndPay));
  expect(await readTotal(wallet)).toBe(20n * MOB - 2n * (amount + 2n * FEE));
});

/** Returns two steps that have the same inputs, after the first one has landed. */
async function overtakeStep(wallet: OpenWallet) {
  const [first, second] = await Promise.all([0, 1].map(() => wallet.merge({ amount }, QUICKLY).next()));
  const landed = await first!.value!.approve();
  await landed.confirmed(QUICKLY);
  return { landed, step: second!.value! };
}

test("a step returns the concurrent merge that has reached its goal", async () => {
  await using wallet = await walletOf(alice, fragment(8));
  const { landed, step } = await overtakeStep(wallet);
  expect((await step.approve()).id).toBe(landed.id);
  expect(await readTotal(wallet)).toBe(8n * MOB - FEE);
});

test("a step that has lost its outputs keeps its fee as the limit", async () => {
  const ledger = fragment(20);
  await using wallet = await walletOf(alice, ledger);
  const { step } = await overtakeStep(wallet);
  const state = await ledger.networkState();
  vi.spyOn(ledger, "networkState").mockResolvedValue({ ...state, minimumFees: new Map([[0n, FEE + 1n]]) });
  await expect(step.approve()).rejects.toMatchObject({ code: "FeeTooHigh" });
});
