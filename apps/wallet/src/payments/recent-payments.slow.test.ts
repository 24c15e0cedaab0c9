import { AccountKey, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { openWallet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { ledgerWithDecoys } from "../session/testing/decoys.ts";
import { TestBrowser } from "../session/testing/test-browser.ts";
import { isNewRecipient } from "./recent-payments.ts";

const MOB = 10n ** 12n;

test("a recipient whom another device has paid is not new", async () => {
  const ledger = ledgerWithDecoys();
  const browser = new TestBrowser(ledger);
  const to = AccountKey.random().defaultSubaddress;
  await using phone = await openWallet({ account: browser.words, network: ledger });
  ledger.fund(phone.address, [3n * MOB]);
  await (await phone.pay({ to, amount: "1 MOB" })).confirmed();

  const account = (await browser.openTab()).session.account.value;
  await account.refresh();
  const payee = bytesToHex(shortAddressHash(to));
  const view = account.view.value;
  expect(isNewRecipient(view, payee)).toBe(false);
  expect(isNewRecipient(view, "00".repeat(16))).toBe(true);
  expect(isNewRecipient({ ...view, historyState: "partial" }, "00".repeat(16))).toBe(false);
});
