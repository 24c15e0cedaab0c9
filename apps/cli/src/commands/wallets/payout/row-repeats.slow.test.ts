import { AccountKey } from "@mobilecoin-ts/account";
import { createIdempotencyKey, type OpenWallet, openWallet } from "@mobilecoin-ts/sdk";
import { PayoutKeys } from "@mobilecoin-ts/sdk/internal";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { RowRepeats } from "./row-repeats.ts";
import type { KeyedRow } from "./run-payments.ts";

const MOB = 10n ** 12n;
const DAY_MS = 86_400_000;
const account = AccountKey.random();
const keys = new PayoutKeys(account, "march");

function createRow(number: number): KeyedRow {
  const identity = `id ${number}`;
  const payee = { to: AccountKey.random().defaultSubaddress, amount: { value: MOB, tokenId: 0n } };
  return { number, identity, id: `${number}`, name: "", ...payee, ...keys.deriveRowKey(identity) };
}
const [ann, ben] = [createRow(2), createRow(3)];

let ledger: MemoryLedger;
let wallet: OpenWallet;

beforeEach(async () => {
  ledger = new MemoryLedger();
  ledger.fund(ann.to, Array<bigint>(12).fill(1n));
  ledger.fund(account.defaultSubaddress, [10n * MOB, 10n * MOB]);
  ledger.fund(account.defaultSubaddress, [10n * MOB], 1n);
  wallet = await openWallet({ account, network: ledger });
  await wallet.sync();
});
afterEach(() => wallet.close());

const payOutside = (payees: readonly Pick<KeyedRow, "to" | "amount">[]) =>
  wallet.pay(
    payees.map(({ to, amount }) => ({ to, amount })),
    { idempotencyKey: createIdempotencyKey() },
  );

const payRow = (repeats: RowRepeats, row: KeyedRow) =>
  wallet.pay(
    { to: row.to, amount: row.amount },
    { idempotencyKey: row.idempotencyKey, repeats: repeats.createCheck(row) },
  );

test("a leg of a batch is rejected for two days, and causes a warning for 14", async () => {
  ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000));
  await (await payOutside([ann, ann, ben])).confirmed();
  const start = Date.now();
  using clock = vi.spyOn(Date, "now");
  const counts = [];
  for (const days of [1.9, 2.1, 13.9, 14.1]) {
    clock.mockReturnValue(start + days * DAY_MS);
    const { rejected, warnings } = await RowRepeats.find(wallet, keys, [ann, ben]);
    counts.push([rejected.length, warnings.size]);
  }
  expect(counts).toEqual([
    [2, 2],
    [0, 2],
    [0, 2],
    [0, 0],
  ]);
});

test("a failed row is rejected however long ago another payment replaced it", async () => {
  ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000));
  {
    using _outage = vi.spyOn(ledger, "provenTxOuts").mockRejectedValue(new Error("no proofs"));
    await expect(payRow(await RowRepeats.find(wallet, keys, [ann]), ann)).rejects.toThrow();
  }
  await (await payOutside([ann, ben])).confirmed();
  const later = Date.now() + 20 * DAY_MS;
  using _clock = vi.spyOn(Date, "now").mockReturnValue(later);
  expect((await RowRepeats.find(wallet, keys, [ann, ben])).rejected).toEqual([ann]);
});

test.each([
  ["amount", { value: 2n * MOB, tokenId: 0n }],
  ["token", { value: MOB, tokenId: 1n }],
])("a new pending payment of another %s stops only a row that a person has confirmed", async (_, amount) => {
  const unattended = await RowRepeats.find(wallet, keys, [ann]);
  const reviewed = await RowRepeats.find(wallet, keys, [ann]);
  reviewed.approve();
  ledger.fate = "forgotten";
  await payOutside([{ to: ann.to, amount }]);
  await expect(payRow(reviewed, ann)).rejects.toMatchObject({ code: "RepeatedPayment" });
  expect((await payRow(unattended, ann)).outcome).toBe("unknown");
});

test("restarting the period never hides a payment that a remaining row repeats", async () => {
  const repeats = await RowRepeats.find(wallet, keys, [ann, ben]);
  await (await payOutside([ben])).confirmed();
  await wallet.sync();
  await repeats.restartPeriod([ann, ben]);
  await expect(payRow(repeats, ben)).rejects.toMatchObject({ code: "RepeatedPayment" });

  await repeats.restartPeriod([ann]);
  expect(repeats.createCheck(ann).period?.firstBlock).toBe(wallet.blockCount);
});

test("another device's payment without a date is a repeat, unless it belongs to the run", async () => {
  await using device = await openWallet({ account, network: ledger });
  const { idempotencyKey, paymentIntentId } = createRow(4);
  await (
    await device.pay({ to: ann.to, amount: MOB }, { idempotencyKey, memos: { paymentIntentId } })
  ).confirmed();
  await (await device.pay({ to: ben.to, amount: MOB })).confirmed();
  await wallet.sync();
  expect((await RowRepeats.find(wallet, keys, [ann, ben])).rejected).toEqual([ben]);
});

test("a pending row does not stop an equal row of its run, but a pending payment outside it does", async () => {
  const repeats = await RowRepeats.find(wallet, keys, [ann]);
  ledger.fate = "forgotten";
  await payRow(repeats, { ...createRow(4), to: ann.to });
  expect((await payRow(repeats, ann)).outcome).toBe("unknown");
  expect((await RowRepeats.find(wallet, new PayoutKeys(account, "april"), [ann])).rejected).toEqual([ann]);
});
