import { AccountKey } from "@mobilecoin-ts/account";
import { testnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { amountToPay } from "./send-payment.ts";

const address = AccountKey.random().defaultSubaddress;

test.each([
  [{ amount: "2.5 FauxUSD" }, 2_500_000n, 8192n],
  [{ amount: "12.50000000 eUSD" }, 12_500_000n, 1n],
  [{ amount: "5", token: 8192n }, 5n, 8192n],
  [{ amount: "5", token: "fauxusd" }, 5_000_000n, 8192n],
  [{ amount: "5 units of token 8192", token: "FauxUSD" }, 5n, 8192n],
  [{ amount: "5", token: "eUSD" }, 5_000_000n, 1n],
  [{ amount: "5" }, 5n * 10n ** 12n, 0n],
])("reads the amount and the token from %o", (options, amount, tokenId) => {
  expect(amountToPay(options, { address }, testnet)).toEqual({ amount, tokenId });
});

test("rejects a symbol that contradicts --token or the payment request", () => {
  const amount = "5 FauxUSD";
  expect(() => amountToPay({ amount, token: 0n }, { address }, testnet)).toThrow("is not in MOB");
  expect(() => amountToPay({ amount }, { address, tokenId: 1n }, testnet)).toThrow("is not in eUSD");
});
