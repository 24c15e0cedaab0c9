import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, test } from "vitest";
import { INTERNALS } from "../internals-key.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";

const account = AccountKey.random();
const payee = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const LIMIT = 4_000_000_000n;
const TOO_HIGH = { code: "FeeTooHigh", data: { fee: LIMIT + 1n, tokenId: 0n } };

let ledger: MemoryLedger;
let wallet: OpenWallet;

const setFee = (fee: bigint) => {
  ledger.minimumFees = new Map([[0n, fee]]);
};

beforeEach(async () => {
  ledger = ledgerOfStrangers();
  ledger.fund(account.defaultSubaddress, Array<bigint>(9).fill(2n * MOB));
  wallet = await walletOf(account, ledger);
  return () => wallet.close();
});

type Call = (options: { readonly maxFee?: bigint }) => Promise<unknown>;

/** Each function prepares a call while the fee is usual. */
const CALLS: Record<string, () => Promise<Call> | Call> = {
  quote: () => (options) => wallet.quote(payee, options),
  "a quote with merges": () => (options) => wallet.quote({ ...payee, amount: 17n * MOB }, options),
  pay: () => (options) => wallet.pay(payee, options),
  prepare: () => (options) => wallet.prepare(payee, options),
  sweep: () => (options) => wallet.sweep(payee.to, { ...QUICKLY, ...options, reserve: 16n * MOB }),
  merge: () => (options) => wallet.merge({ amount: 17n * MOB }, options).next(),
  "gifts.create": () => (options) => wallet.gifts.create(MOB, { ...QUICKLY, ...options }),
  async "gifts.claim"() {
    const { code } = await wallet.gifts.create(MOB, QUICKLY);
    return (options) => wallet.gifts.claim(code, { ...QUICKLY, ...options });
  },
  async cancel() {
    ledger.fates.push("forgotten");
    const payment = await wallet.pay(payee, { resubmitInterval: 600_000 });
    return (options) => wallet.cancel(payment, { ...QUICKLY, ...options });
  },
};

test.for(Object.entries(CALLS))("%s rejects an unusual fee unless it has `maxFee`", async ([, prepare]) => {
  const call = await prepare();
  const { length } = ledger.proposed;
  setFee(LIMIT + 1n);
  await expect(call({})).rejects.toMatchObject(TOO_HIGH);
  expect(ledger.proposed).toHaveLength(length);
  await call({ maxFee: LIMIT + 1n });
});

test("ten times the usual fee needs no limit, and `fee` allows only that fee", async () => {
  setFee(LIMIT);
  expect(await wallet.pay(payee)).toMatchObject({ fee: LIMIT });
  setFee(LIMIT + 1n);
  expect(await wallet.quote(payee, { fee: LIMIT + 1n })).toMatchObject({ fee: LIMIT + 1n });
  await expect(wallet.merge({ amount: 1n }).next()).resolves.toMatchObject({ done: true });
  await expect(wallet[INTERNALS].moveOutputs(0n, (unused) => unused.slice(0, 2))).rejects.toMatchObject(
    TOO_HIGH,
  );
});

test("a payment is not rebuilt with an unusual fee", async () => {
  const authorize = async () => setFee(LIMIT + 1n);
  await expect(wallet.pay(payee, { ...QUICKLY, authorize, idempotencyKey: "order" })).rejects.toMatchObject(
    TOO_HIGH,
  );
  expect((await wallet.sync()).balance().total).toBe(18n * MOB);
});

test("a wallet service's wallet pays any fee", async () => {
  await using served = await openWallet({ account, network: ledger, acceptsUnusualFees: true });
  setFee(MOB);
  expect(await served.pay(payee)).toMatchObject({ fee: MOB });
});
