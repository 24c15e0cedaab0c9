import { deepStrictEqual } from "node:assert";
import { expect, test } from "vitest";
import { AccountKey } from "./account-key.ts";
import { formatB58PubFile, formatPubFile, parseB58PubFile, parsePubFile } from "./address-file.ts";
import { burnAddress } from "./burn-address.ts";
import { addressOfPrintable, encodePrintable } from "./printable.ts";

const fog = { reportUrl: "fog://fog.example.com", reportId: "", authoritySpki: Uint8Array.of(1, 2, 3) };
const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7), fog);
const main = account.defaultSubaddress;
const request = { address: main, value: 1n, memo: "", tokenId: 0n, paymentId: 0n };

test.each([
  ["an account", main],
  ["a subaddress", account.subaddress(9n)],
  ["a view account", account.viewAccountKey().subaddress(9n)],
  ["the burn account", burnAddress()],
  ["a .pub file", parsePubFile(formatPubFile(main))],
  ["a printable code", parseB58PubFile(formatB58PubFile(main))],
  ["a payment request", addressOfPrintable(encodePrintable({ kind: "paymentRequest", request }))!],
])("the address of %s converts to base58 and remains plain data", (_, address) => {
  expect(String(address)).toBe(encodePrintable({ kind: "publicAddress", address }));
  const { viewPublicKey, spendPublicKey, fogReportUrl, fogReportId, fogAuthoritySig } = address;
  const plain = { viewPublicKey, spendPublicKey, fogReportUrl, fogReportId, fogAuthoritySig };
  for (const copy of [address, { ...address }, structuredClone(address)]) {
    expect(copy).toStrictEqual(plain);
    deepStrictEqual(copy, plain);
  }
});
