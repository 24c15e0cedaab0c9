import { utf8 } from "@mobilecoin-ts/crypto";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { seal, unseal } from "./seal.ts";
import { deriveSealKey } from "./simulated-enclave-platform.ts";

const keysOf = (root: number, mrEnclave: number) => ({
  sealKey: (purpose: string) =>
    deriveSealKey(new Uint8Array(32).fill(root), new Uint8Array(32).fill(mrEnclave), purpose),
});
const keys = keysOf(1, 2);
const rejected = expect.objectContaining({ name: "EnclaveError", code: "Unseal" });

describe("sealed bytes", () => {
  test("can be unsealed by the same enclave with the same purpose and associated data", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), fc.string(), fc.uint8Array(), (plain, purpose, aad) => {
        expect(unseal(keys, purpose, seal(keys, purpose, plain, aad), aad)).toEqual(plain);
      }),
    );
  });

  const sealed = seal(keys, "a purpose", utf8("a secret"), utf8("aad"));

  test.each<[string, () => Uint8Array]>([
    ["another purpose", () => unseal(keys, "another purpose", sealed, utf8("aad"))],
    ["another measurement", () => unseal(keysOf(1, 3), "a purpose", sealed, utf8("aad"))],
    ["another machine", () => unseal(keysOf(9, 2), "a purpose", sealed, utf8("aad"))],
    ["other associated data", () => unseal(keys, "a purpose", sealed, utf8("bbd"))],
  ])("cannot be unsealed with %s", (_, open) => {
    expect(open).toThrow(rejected);
  });

  test("cannot be unsealed after a bit flip or truncation", () => {
    for (let bit = 0; bit < sealed.length * 8; bit++) {
      const tampered = sealed.slice();
      tampered[bit >> 3]! ^= 1 << (bit & 7);
      expect(() => unseal(keys, "a purpose", tampered, utf8("aad"))).toThrow(rejected);
    }
    for (let length = 0; length < sealed.length; length++) {
      expect(() => unseal(keys, "a purpose", sealed.slice(0, length), utf8("aad"))).toThrow(rejected);
    }
  });

  test("differ each time the same plaintext is sealed", () => {
    expect(seal(keys, "a purpose", utf8("a secret"))).not.toEqual(seal(keys, "a purpose", utf8("a secret")));
  });
});
