import { AccountKey } from "@mobilecoin-ts/account";
import { openWallet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { expect, test } from "vitest";
import { openChat } from "./chat/open-chat.ts";
import { useBalance } from "./react/use-balance.ts";
import { useChat } from "./react/use-chat.ts";
import { useHistory } from "./react/use-history.ts";
import { usePayment } from "./react/use-payment.ts";
import { useWallet } from "./react/use-wallet.ts";
import { createServiceClient } from "./service/create-client.ts";
import { requestTestFunds } from "./test-funds.ts";

const call = async (target: (...args: never) => unknown, ...args: unknown[]) =>
  Reflect.apply(target, undefined, args);

test("hooks reject options that they would ignore", async () => {
  await expect(call(useBalance, undefined, 1n)).rejects.toThrow("such as { tokenId }, got a bigint");
  await expect(call(useHistory, undefined, { limit: 5 })).rejects.toThrow("unknown field `limit`");
  await expect(call(useChat, undefined, { userId: "ann" })).rejects.toThrow("unknown field `userId`");
});

test("usePayment rejects anything but an id", async () => {
  await expect(call(usePayment, undefined)).rejects.toThrow("expected `id` to be a string");
  await expect(call(usePayment, undefined, { idempotencyKey: "order-1" })).rejects.toEqual(
    new TypeError("usePayment(wallet, id): expected `id` to be a string, got an object"),
  );
});

test("openChat and requestTestFunds reject options that they would ignore", async () => {
  await using wallet = await openWallet({ account: AccountKey.random(), network: new MemoryLedger() });
  const chat = { domain: "chat.example", user: "ann", send() {} };
  await expect(call(openChat, wallet, { ...chat, maxFee: 1n })).rejects.toThrow("unknown field `maxFee`");
  await expect(call(openChat, wallet, chat, { maxFee: 1n })).rejects.toThrow("extra argument");
  const options = { tokenId: 1n, signal: AbortSignal.abort() };
  await expect(call(requestTestFunds, wallet.address, options)).rejects.toThrow("unknown field `tokenId`");
});

test.each([useBalance, useChat, useHistory, usePayment, useWallet, createServiceClient])(
  "%o rejects an extra argument",
  (target) => expect(call(target, undefined, {}, { tokenId: 1n })).rejects.toThrow("extra argument"),
);
