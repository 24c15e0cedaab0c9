import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { formatAmount, formatAmountParts, formatTokenAmount } from "./amounts.ts";
import { connectNetwork } from "./connect/connect-network.ts";
import { connectLedger, fileStore, lmdbStore, nodeThreads } from "./files/index.ts";
import { browserKeyStore } from "./key-store/browser-key-store.ts";
import { ledgerSigner } from "./ledger-device/ledger-signer.ts";
import { localNetwork } from "./network/local-network.ts";
import { parseNetwork } from "./network/network-file.ts";
import { updatedNetwork } from "./network/signed-network.ts";
import { testnet } from "./network/testnet.ts";
import { parseAmount } from "./parse-amount.ts";
import { readOutcome } from "./payments/model/outcome.ts";
import { createIdempotencyKey } from "./payments/model/random-key.ts";
import { secureKeyStore } from "./react-native/key-store.ts";
import { openWallet as openOnPhone } from "./react-native/open-wallet.ts";
import { indexedDbStore } from "./store/indexed-db-store.ts";
import { memoryStore } from "./store/memory-store.ts";
import { MemoryLedger } from "./testing/memory-ledger.ts";
import { openWallet } from "./wallet/open-wallet.ts";
import { openWallet as openInWorker } from "./worker/open-wallet.ts";

const MOB = 10n ** 12n;
const amount = { value: MOB, tokenId: 0n };
/** Keeps `localNetwork` offline even if it accepts its arguments. */
const signal = AbortSignal.abort();

type AnyFunction = (...args: never) => unknown;
const call = async (target: AnyFunction, args: readonly unknown[], self?: object) =>
  Reflect.apply(target, self, args);

test.each<[AnyFunction, unknown[], RegExp]>([
  [localNetwork, [signal], /an object such as \{ url, signal \}, got an AbortSignal/],
  [localNetwork, [{ port: 3101, signal }], /localNetwork: unknown field `port`/],
  [localNetwork, [{ url: 3101, signal }], /`url` to be a string, got a number/],
  [connectNetwork, [testnet, "socks5://127.0.0.1:9050"], /connectNetwork: .* got a string/],
  [connectLedger, ["missing", testnet, { threads: 2 }], /unknown field `threads`/],
  [updatedNetwork, [testnet, "", [], { time: "2027-01-01" }], /`time` to be a Date/],
  [parseNetwork, ["{}", { isStrict: true }], /unknown field `isStrict`/],
  [memoryStore, ["./wallet"], /extra argument.*fileStore/],
  [fileStore, ["missing", { password: "secret" }], /fileStore\(directory\) received an extra argument/],
  [lmdbStore, ["missing", { readOnly: true }], /extra argument/],
  [indexedDbStore, [{ name: "wallet" }], /`name` to be a string, got an object/],
  [browserKeyStore, ["savings"], /an object such as \{ name \}/],
  [secureKeyStore, [{ requireAuth: true }], /unknown field `requireAuth`/],
  [secureKeyStore().save, ["phrase", "password"], /has no password/],
  [ledgerSigner, [{ index: 1 }], /unknown field `index`/],
  [nodeThreads, [{ count: 2 }], /`count` to be a number/],
  [openWallet, [{}, { store: memoryStore() }], /openWallet\(options\) received an extra argument/],
  [openInWorker, [{}, { store: "wallet" }], /extra argument/],
  [openOnPhone, [{}, { store: "wallet" }], /extra argument/],
  [localNetwork, [{ signal }, { url: "" }], /extra argument/],
  [updatedNetwork, [testnet, "", [], {}, new Date()], /extra argument/],
  [browserKeyStore, [{}, "password"], /extra argument/],
  [secureKeyStore, [{}, true], /extra argument/],
  [parseAmount, ["1", 1n, testnet], /extra argument/],
  [formatAmount, [amount, testnet, "de"], /extra argument.*formatAmountParts/],
  [createIdempotencyKey, ["order-7"], /every key is random/],
  [formatAmount, [amount, "en-US"], /formatAmount: .* got a string/],
  [formatAmount, [amount, { decimals: 2 }], /unknown field `decimals`/],
  [formatTokenAmount, [MOB, 0n, { locale: "de" }], /unknown field `locale`/],
  [formatAmountParts, [amount, testnet], /formatAmountParts: unknown fields/],
  [parseAmount, ["1 MOB", { tokenId: 1n }], /parseAmount: unknown field `tokenId`/],
])("a function rejects mistake %#", async (target, args, message) => {
  await expect(call(target, args)).rejects.toThrow(message);
});

test("functions work as callbacks, and accept networks and unset fields", async () => {
  expect([amount, amount].map(formatAmount)).toEqual(["1 MOB", "1 MOB"]);
  expect(new Set(["a", "b"].map(createIdempotencyKey)).size).toBe(2);
  expect(Array.from({ length: 2 }, memoryStore)).toHaveLength(2);
  for (const network of [testnet, new MemoryLedger(), {}, { decimals: undefined }, null])
    expect(await call(formatAmount, [amount, network])).toBe("1 MOB");
});

test("a wallet's methods reject what they would ignore", async () => {
  const [account, network] = [AccountKey.random(), new MemoryLedger()];
  network.fund(AccountKey.random().defaultSubaddress, Array<bigint>(20).fill(1n));
  network.fund(account.defaultSubaddress, [2n * MOB]);
  await using wallet = await openWallet({ account, network });
  const payment = await wallet.pay({ to: wallet.address, amount }, { idempotencyKey: "order" });

  const { sync, catchUp, events, history, payments, paymentRequest, recover, searchSubaddresses } = wallet;
  for (const method of [
    sync,
    catchUp,
    events,
    history,
    payments,
    paymentRequest,
    recover,
    searchSubaddresses,
  ]) {
    await expect(call(method, [{ timeout: 1 }], wallet)).rejects.toThrow(
      `${method.name}: unknown field \`timeout\``,
    );
    for (const wrong of [10, "1 MOB", null])
      await expect(call(method, [wrong], wallet)).rejects.toThrow(TypeError);
  }
  await expect(call(wallet.transaction, ["order", "attempt"], wallet)).rejects.toThrow("got a string");
  await expect(call(history, [{ contacts: { ann: "code" } }], wallet)).rejects.toThrow("to be a Map");
  await expect(call(wallet.addressAt, [7], wallet)).rejects.toThrow(TypeError);
  expect(
    await call(wallet.findPayment, [{ receipt: undefined, txHash: payment.txHash }], wallet),
  ).toMatchObject({ payment: { id: "order" } });

  const error = await call(payment.confirmed, [{ timeout: 1 }], payment).catch((reason: unknown) => reason);
  expect(String(error)).toContain("confirmed: unknown field `timeout`");
  expect(readOutcome(error).outcome).not.toBe("unpaid");
});

test("a key that was built from a missing value sends nothing, but is still found and cancelled", async () => {
  const [account, network] = [AccountKey.random(), new MemoryLedger()];
  network.fund(AccountKey.random().defaultSubaddress, Array<bigint>(20).fill(1n));
  network.fund(account.defaultSubaddress, [2n * MOB, 2n * MOB]);
  await using wallet = await openWallet({ account, network });
  const order = { to: AccountKey.random().defaultSubaddress, amount };

  for (const idempotencyKey of ["undefined", "order-undefined", "order_undefined_2", "order-[object Object]"])
    for (const send of [
      () => wallet.pay(order, { idempotencyKey }),
      () => wallet.prepare(order, { idempotencyKey }),
      () => wallet.prepareUnsigned(order, { idempotencyKey }),
      () => wallet.sweep(order.to, { idempotencyKey }),
      () => wallet.gifts.create(amount, { idempotencyKey }),
    ]) {
      const error = await send().catch((reason: unknown) => reason);
      expect(String(error)).toContain("other payments may share it");
      expect(readOutcome(error)).toEqual({ outcome: "unknown", idempotencyKey: undefined });
    }
  expect(network.proposed).toEqual([]);

  const idempotencyKey = "order-undefined";
  await wallet.prepare(order, { idempotencyKey, acceptsAnyKey: true });
  expect((await wallet.checkPayment(order, { idempotencyKey }))?.id).toBe(idempotencyKey);
  await expect(wallet.cancel(idempotencyKey)).rejects.toThrow("discard it instead");
  await wallet.prepare(order, { idempotencyKey: "undefinedness-object" });
});
