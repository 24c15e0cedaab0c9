import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import { privateKeysFromSlip10, slip10KeyFromMnemonic } from "../../packages/protocol/account/src/slip10.ts";
import { referenceVectors } from "./vector-sets.ts";

interface KeyRow {
  name: string;
  slip10_key: string;
  view_private_key: string;
  spend_private_key: string;
}

function expectKeys(row: KeyRow): void {
  const keys = privateKeysFromSlip10(hexToBytes(row.slip10_key));
  expect(bytesToHex(keys.viewPrivateKey.toBytes())).toBe(row.view_private_key);
  expect(bytesToHex(keys.spendPrivateKey.toBytes())).toBe(row.spend_private_key);
}

describe("slip10", () => {
  for (const row of referenceVectors.rows<KeyRow>("slip10/slip10_key.jsonl")) {
    test(row.name, () => expectKeys(row));
  }
  for (const row of referenceVectors.rows<KeyRow & { phrase: string; account_index: string }>(
    "slip10/slip10_mnemonic.jsonl",
  )) {
    test(row.name, () => {
      const slip10Key = slip10KeyFromMnemonic(row.phrase, Number(row.account_index));
      expect(bytesToHex(slip10Key)).toBe(row.slip10_key);
      expectKeys(row);
    });
  }
});
