import { AccountKey, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { openWallet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { ledgerWithDecoys } from "../session/testing/decoys.ts";
import { TestBrowser } from "../session/testing/test-browser.ts";
import { isNewRecipient, isRepeatedInHistory } from "./recent-payments.ts";

const MOB = 10n ** 12n;

test("the history shows an equal payment from another device", async () => {
  const ledger = ledgerWithDecoys();
  ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000));
  const browser = new TestBrowser(ledger);
  const to = AccountKey.random().defaultSubaddress;
  await using phone = await openWallet({ account: browser.words, network: ledger });
  ledger.fund(phone.address, [3n * MOB]);
  await (await phone.pay({ to, amount: "1 MOB" })).confirmed();

  const account = (await browser.openTab()).session.account.value;
  await account.refresh();
  const payee = bytesToHex(shortAddressHash(to));
  const isRepeated = (addressHash: string, value: bigint) =>
    isRepeatedInHistory(account.view.value, addressHash, { value, tokenId: 0n }, Date.now());
  expect(isRepeated(payee, MOB)).toBe(true);
  const later = Date.now() + 600_000;
  expect(isRepeatedInHistory(account.view.value, payee, { value: MOB, tokenId: 0n }, later)).toBe(false);
  expect(isRepeated(payee, 2n * MOB)).toBe(false);
  expect(isRepeated("00".repeat(16), MOB)).toBe(false);

  const view = account.view.value;
  expect(isNewRecipient(view, payee)).toBe(false);
  expect(isNewRecipient(view, "00".repeat(16))).toBe(true);
  expect(isNewRecipient({ ...view, historyState: "partial" }, "00".repeat(16))).toBe(false);
});
