import { Point, Scalar } from "@mobilecoin-ts/curve";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { concat } from "./bytes.ts";
import {
  CRYPTO_BOX_FOOTER_LENGTH,
  cryptoBoxDecrypt,
  cryptoBoxDecryptBatch,
  cryptoBoxEncrypt,
  cryptoBoxOpen,
  negotiateCryptoBoxVersion,
} from "./crypto-box.ts";
import { CryptoError } from "./error.ts";

const privateKey = Scalar.fromBigInt(12345n);
const publicKey = Point.multiplyBase(privateKey);

describe("crypto box", () => {
  test("decrypts what it encrypted", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (plaintext) => {
        const box = cryptoBoxEncrypt(publicKey, plaintext);
        expect(box.length).toBe(plaintext.length + CRYPTO_BOX_FOOTER_LENGTH);
        expect(cryptoBoxOpen(privateKey, box)).toEqual(plaintext);
        expect(cryptoBoxEncrypt(publicKey, plaintext)).not.toEqual(box);
      }),
      { numRuns: 10 },
    );
  });

  test("returns same-length garbage instead of throwing if the tag is wrong", () => {
    const plaintext = new Uint8Array(34).fill(1);
    const box = cryptoBoxEncrypt(publicKey, plaintext);
    const altered = box.slice();
    altered[3]! ^= 1;
    for (const opening of [
      cryptoBoxDecrypt(privateKey, altered),
      cryptoBoxDecrypt(Scalar.fromBigInt(54321n), box),
    ]) {
      if (opening.authentic) throw new Error("an altered box was accepted");
      expect(opening.garbage.length).toBe(34);
      expect(opening.garbage).not.toEqual(plaintext);
    }
    expect(() => cryptoBoxOpen(privateKey, altered)).toThrow(expect.objectContaining({ code: "MacFailed" }));
  });

  test("batch decryption matches single decryption, even with invalid boxes in the batch", () => {
    const boxes = [34, 0, 187].map((length) =>
      cryptoBoxEncrypt(publicKey, new Uint8Array(length).fill(length)),
    );
    const altered = boxes[0]!.slice();
    altered[3]! ^= 1;
    const noPoint = boxes[2]!.slice();
    noPoint.fill(1, 187, 219);
    const all = [boxes[0]!, new Uint8Array(7), altered, boxes[1]!, noPoint, boxes[2]!];
    const openings = cryptoBoxDecryptBatch(privateKey, all);
    expect(openings.map((opening) => opening?.authentic)).toEqual([-1, undefined, 0, -1, undefined, -1]);
    expect(openings[5]?.bytes).toEqual(new Uint8Array(187).fill(187));
    expect(cryptoBoxDecrypt(privateKey, altered)).toEqual({ authentic: false, garbage: openings[2]?.bytes });
  });

  test("reports why malformed input is not a valid box", () => {
    const box = cryptoBoxEncrypt(publicKey, new Uint8Array(3));
    const patched = (offsetFromEnd: number, value: number) => {
      const copy = box.slice();
      copy[copy.length - offsetFromEnd] = value;
      return copy;
    };
    const expectError = (bytes: Uint8Array, code: string) =>
      expect(() => cryptoBoxDecrypt(privateKey, bytes)).toThrow(expect.objectContaining({ code }));
    expectError(new Uint8Array(49), "TooShort");
    expectError(patched(2, 2), "WrongMagicBytes");
    expectError(patched(1, 1), "UnknownAlgorithm");
    // An odd first byte encodes a negative field element, which is not a valid Ristretto encoding.
    expectError(concat(new Uint8Array(3), Uint8Array.of(1), box.slice(4)), "Key");
  });

  test("returns a result or throws a typed error for any input", async () => {
    const footer = cryptoBoxEncrypt(publicKey, new Uint8Array(0));
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 120 }), fc.boolean(), (bytes, withFooter) => {
        try {
          const input = withFooter ? concat(bytes, footer) : bytes;
          const opening = cryptoBoxDecrypt(privateKey, input);
          expect(opening.authentic).toBe(bytes.length === 0);
        } catch (error) {
          expect(error).toBeInstanceOf(CryptoError);
        }
      }),
      { numRuns: 30 },
    );
  });

  test("negotiates the largest common version", () => {
    expect(negotiateCryptoBoxVersion([0])).toBe(0);
    expect(negotiateCryptoBoxVersion([3, 0, 1])).toBe(0);
    for (const none of [[], [1, 2]]) {
      expect(() => negotiateCryptoBoxVersion(none)).toThrow(
        expect.objectContaining({ code: "NoAcceptableVersions" }),
      );
    }
  });
});
