import { AccountKey, DEFAULT_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { WireError } from "@mobilecoin-ts/wire";
import { describe, expect, test } from "vitest";
import { blockVersion } from "../tx-out/block-version.ts";
import { createTxOut } from "../tx-out/create-tx-out.ts";
import { fakeFogHint } from "../tx-out/fog-hint.ts";
import { recoverAmount } from "../tx-out/masked-amount.ts";
import { recoverOnetimePrivateKey } from "../tx-out/onetime-keys.ts";
import { giftCodeShortHash, type TxOutGiftCode, txOutGiftCodeCodec } from "./gift-code.ts";

const alice = AccountKey.fromRootEntropy(new Uint8Array(32).fill(1));
const { txOut, sharedSecret, amount } = createTxOut({
  blockVersion: blockVersion(3),
  amount: { value: 5n, tokenId: 1n },
  recipient: alice.defaultSubaddress,
  eFogHint: fakeFogHint(),
});
const giftCode: TxOutGiftCode = {
  globalIndex: 300n,
  onetimePrivateKey: recoverOnetimePrivateKey(
    sharedSecret,
    alice.subaddressSpendPrivateKey(DEFAULT_SUBADDRESS),
  ),
  sharedSecret,
};

test("the holder of a gift code can unmask and spend the output", () => {
  const found = txOutGiftCodeCodec.decode(txOutGiftCodeCodec.encode(giftCode));
  expect(found.globalIndex).toBe(300n);
  expect(recoverAmount(txOut.maskedAmount!, found.sharedSecret)).toEqual(amount);
  expect(Point.multiplyBase(found.onetimePrivateKey).encode()).toEqual(txOut.targetKey);
});

describe("codec", () => {
  test("writes every field, including zero values", () => {
    const zero = { globalIndex: 0n, onetimePrivateKey: Scalar.ZERO, sharedSecret: new Uint8Array(32) };
    const key = `220a20${"00".repeat(32)}`;
    expect(bytesToHex(txOutGiftCodeCodec.encode(zero))).toBe(`080012${key}1a${key}`);
  });

  test.each([
    ["private key that is not reduced", `12220a20${"ff".repeat(32)}`, "TxOutGiftCode.onetimePrivateKey"],
    ["shared secret that is not a valid point", `1a220a20${"ff".repeat(32)}`, "TxOutGiftCode.sharedSecret"],
  ])("rejects a %s", (_, encoded, path) => {
    try {
      txOutGiftCodeCodec.decode(hexToBytes(encoded));
      expect.unreachable();
    } catch (error) {
      expect(error).toBeInstanceOf(WireError);
      expect(error).toMatchObject({ code: "Content", path });
    }
  });
});

test("the short hash identifies the output", () => {
  expect(giftCodeShortHash(txOut.publicKey)).toHaveLength(4);
  expect(giftCodeShortHash(txOut.publicKey)).not.toEqual(giftCodeShortHash(txOut.targetKey));
});
