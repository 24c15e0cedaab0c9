import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import { expect, test } from "vitest";
import { deriveGiftTargetKey, findGiftKey } from "./gift-key.ts";

// The vector of 02 section 2.18.
const spendPrivateKey = Scalar.fromBytes(
  hexToBytes("0200000000000000000000000000000000000000000000000000000000000000"),
);
const publicKey = hexToBytes("94741f5d5d52755ece4f23f044ee27d5d1ea1e2bd196b462166b16152a9d0259");
const privateKey = "7f7492c0b48c205f8eb16ea3608f5da2f32cbdd21af937c6ed88884ec7c9360c";
const targetKey = hexToBytes("6e60fc378f600ff2fcd22ebeed0989d1ee6c54cc013ee00317cfbf3b8ec6c617");

const account = new AccountKey({ viewPrivateKey: Scalar.random(), spendPrivateKey });

test("derives a gift's keys from the spend key and the output's public key", () => {
  expect(deriveGiftTargetKey(account, publicKey)).toEqual(targetKey);
  expect(bytesToHex(findGiftKey(account, { publicKey, targetKey })!.toBytes())).toBe(privateKey);
});

test("finds no key for another account or another output", () => {
  expect(findGiftKey(AccountKey.random(), { publicKey, targetKey })).toBeUndefined();
  expect(findGiftKey(account, { publicKey, targetKey: publicKey })).toBeUndefined();
});
