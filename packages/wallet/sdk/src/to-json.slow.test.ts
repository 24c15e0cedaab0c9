import { AccountKey, generateMnemonic, readPrintable } from "@mobilecoin-ts/account";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { formatAmount } from "./amounts.ts";
import type { PaymentView } from "./flow/types.ts";
import { mainnet } from "./network/mainnet.ts";
import { SimulatedPhone } from "./react-native/testing/simulated-phone.ts";
import { memoryStore } from "./store/memory-store.ts";
import type { Store } from "./store/store.ts";
import type { MemoryLedger } from "./testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB } from "./testing/people.ts";
import { toJson } from "./to-json.ts";
import { openWallet } from "./wallet/open-wallet.ts";
import { openWallet as openInWorker } from "./worker/open-wallet.ts";
import { serveWallets } from "./worker/serve-wallets.ts";

const account = generateMnemonic();
const to = String(AccountKey.random().defaultSubaddress);
const mob = (value: bigint) => ({ value: String(value * MOB), tokenId: "0" });

/** Returns a value after `toJson`, and checks that serializing it loses nothing. */
function roundTrip(value: unknown) {
  const parsed = JSON.parse(JSON.stringify(toJson(value)));
  expect(toJson(value)).toStrictEqual(parsed);
  return parsed;
}

test("converts each kind of value", () => {
  const values = {
    bytes: Uint8Array.of(9, 0, 255, 9).subarray(1, 3),
    buffer: Buffer.from([1, 2]),
    date: new Date(0),
    map: new Map([[1n, new Set([-2n])]]),
    list: [undefined, () => {}, false, 0, null],
    error: Object.assign(new TypeError("wrong", { cause: "secret" }), { code: "Own" }),
    custom: { toJSON: () => ({ value: 1n }) },
    omitted: undefined,
  };
  expect(roundTrip(values)).toEqual({
    bytes: "00ff",
    buffer: "0102",
    date: "1970-01-01T00:00:00.000Z",
    map: { 1: ["-2"] },
    list: [null, null, false, 0, null],
    error: { name: "TypeError", message: "wrong", code: "Own" },
    custom: { value: "1" },
  });
});

test("does not reveal an account's private keys", () => {
  const keys = AccountKey.random();
  const text = JSON.stringify(toJson(keys));
  for (const key of [keys.spendPrivateKey, keys.viewPrivateKey])
    expect(text).not.toContain(toJson(key.toBytes()));
});

test("formatAmount rejects a string next to a bigint, whose unit is ambiguous", () => {
  // @ts-expect-error Both fields must be strings.
  expect(() => formatAmount({ value: "5", tokenId: 0n })).toThrow("two integer strings");
});

function openOnPage(network: MemoryLedger, store: Store) {
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  serveWallets({ network }, port2);
  port2.start();
  return openInWorker({ account, network: mainnet, store, worker: port1 });
}

describe.each([
  ["direct", (network: MemoryLedger, store: Store) => openWallet({ account, network, store })],
  ["worker", openOnPage],
  [
    "React Native",
    (network: MemoryLedger, store: Store) => new SimulatedPhone(network).open({ account, store }),
  ],
])("a %s wallet", (_name, openWith) => {
  function open(store: Store = memoryStore()) {
    const ledger = ledgerOfStrangers();
    ledger.fund(AccountKey.fromMnemonic(account).defaultSubaddress, [5n * MOB]);
    return openWith(ledger, store);
  }

  test("has results that survive JSON, and whose amounts can still be formatted", async () => {
    await using wallet = await open();
    const payee = { to, amount: "1 MOB" };
    expect(formatAmount(roundTrip(await wallet.balance()).total)).toBe("5 MOB");
    expect(roundTrip(wallet.snapshot).balances).toMatchObject({ 0: { total: String(5n * MOB) } });
    expect(formatAmount(roundTrip(await wallet.quote(payee)))).toBe("1 MOB");

    const requested = await wallet.paymentRequest({ amount: "2 MOB" });
    expect(roundTrip(requested)).toEqual({ ...requested, id: String(requested.id) });
    const { request } = roundTrip(readPrintable(requested.code));
    expect([request.address, formatAmount(request)]).toEqual([String(wallet.address), "2 MOB"]);

    const review = await wallet.review(payee);
    expect(roundTrip(review)).toMatchObject({ id: review.id, to, amount: mob(1n) });
    await review.confirm();
    const { warning } = roundTrip(await wallet.review(payee));
    expect(warning).toMatchObject({ code: expect.any(String), message: expect.any(String) });

    let view: PaymentView | undefined;
    const stop = wallet.watchPayment(review.id, (latest) => {
      view = latest;
    });
    await vi.waitFor(() => expect(view?.status).toBe("paid"), 30_000).finally(stop);
    expect(roundTrip(view)).toMatchObject({ status: "paid", recipients: [to], amount: mob(1n) });

    await wallet.sync();
    const [sent] = roundTrip(await wallet.history()).entries;
    expect(sent).toMatchObject({ amount: mob(1n), counterparties: [{ address: to }] });
    const payment = await wallet.payment(review.id);
    expect(roundTrip(payment)).toEqual(JSON.parse(JSON.stringify(payment)));
    expect(roundTrip(payment)).toMatchObject({ recipients: [to], amount: String(MOB) });
  });

  test("does not pay a converted amount", async () => {
    await using wallet = await open();
    const converted = roundTrip({ value: 1n, tokenId: 0n });
    const payees = [
      { to, amount: converted },
      { to, amount: { value: converted.value } },
      { to, amount: converted.value, tokenId: converted.tokenId },
    ];
    for (const payee of payees) {
      await expect(wallet.pay(payee)).rejects.toMatchObject({ code: "InvalidPayment" });
      await expect(wallet.review(payee)).rejects.toMatchObject({ code: "InvalidPayment" });
    }
  });
});
