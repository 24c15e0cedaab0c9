import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { AccountError } from "./error.ts";
import {
  generateMnemonic,
  MNEMONIC_ENTROPY_LENGTHS,
  mnemonicEntropy,
  mnemonicFromEntropy,
  mnemonicSeed,
  mnemonicWords,
} from "./mnemonic.ts";

describe("mnemonics", () => {
  test("round trip for every length", async () => {
    for (const length of MNEMONIC_ENTROPY_LENGTHS) {
      await fc.assert(
        fc.property(fc.uint8Array({ minLength: length, maxLength: length }), (entropy) => {
          const mnemonic = mnemonicFromEntropy(entropy);
          expect(mnemonic.split(" ").length).toBe((length * 3) / 4);
          expect(mnemonicEntropy(mnemonic)).toEqual(entropy);
        }),
        { numRuns: 10 },
      );
    }
  });

  test("whitespace is normalized before the checksum and before key derivation", () => {
    const mnemonic = generateMnemonic((length) => new Uint8Array(length).fill(9));
    const spaced = `\n  ${mnemonic.replaceAll(" ", " \t ")} \r\n`;
    expect(mnemonicEntropy(spaced)).toEqual(mnemonicEntropy(mnemonic));
    expect(mnemonicSeed(spaced)).toEqual(mnemonicSeed(mnemonic));
  });

  test("any string is decoded or rejected with a typed error", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "binary" }), (text) => {
        expect(() => mnemonicEntropy(text)).toThrow(AccountError);
      }),
    );
  });

  test("words can be looked up by prefix for autocompletion", () => {
    expect(mnemonicWords()).toHaveLength(2048);
    expect(mnemonicWords(" Zeb")).toEqual(["zebra"]);
    expect(mnemonicWords("zebras")).toEqual([]);
  });

  test("entropy of an unsupported length is rejected", () => {
    for (const length of [0, 15, 17, 33, 64]) {
      expect(() => mnemonicFromEntropy(new Uint8Array(length))).toThrow(
        expect.objectContaining({ code: "MnemonicSize" }),
      );
    }
  });
});
