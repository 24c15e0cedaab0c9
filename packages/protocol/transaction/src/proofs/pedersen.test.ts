import { Point, Scalar } from "@mobilecoin-ts/curve";
import { bytesToHex } from "@noble/hashes/utils.js";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { commit, commitWithTable, valueGenerator } from "./pedersen.ts";

const u64 = fc.bigInt({ min: 0n, max: (1n << 64n) - 1n });

describe("valueGenerator", () => {
  test("matches the test vectors (02 sections 2.3 and 5.1)", () => {
    const quoted = new Map([
      [0n, "806024d8f41f25e280a0ca45fa2fa28c0529f7b0cbaf182dc195fa23cc58c82b"],
      [1n, "6e736cab24540ffd7a74ea23db4d394e3a8290c2d62cf944c56dd63669cc593b"],
      [8192n, "68481a0a0ed5252b3d030f6e5f015fe647ffb83aa4b798361111036b29286272"],
    ]);
    for (const [tokenId, hex] of quoted) expect(bytesToHex(valueGenerator(tokenId).encode())).toBe(hex);
  });

  test("rejects a token id that is not a u64", () => {
    expect(() => valueGenerator(-1n)).toThrow(RangeError);
    expect(() => valueGenerator(1n << 64n)).toThrow(RangeError);
  });
});

describe("commit", () => {
  test("handles more tokens than the cache holds", () => {
    const first = commitWithTable(5n, Scalar.ONE, 1000n).encode();
    for (let id = 1001n; id < 1100n; id++) commitWithTable(5n, Scalar.ONE, id);
    expect(commitWithTable(5n, Scalar.ONE, 1000n).encode()).toEqual(first);
  });

  test("equals v·H_t + b·G, with or without a precomputed table", async () => {
    await fc.assert(
      fc.property(u64, u64, u64, (value, blinding, tokenId) => {
        const b = Scalar.fromBigInt(blinding);
        const expected = valueGenerator(tokenId)
          .multiplyPublic(Scalar.fromBigInt(value))
          .add(Point.multiplyBasePublic(b));
        expect(commit(value, b, tokenId).equals(expected)).toBe(true);
        for (let use = 0; use < 3; use++)
          expect(commitWithTable(value, b, tokenId).equals(expected)).toBe(true);
      }),
      { numRuns: 10 },
    );
  });

  test("rejects a value that is not a u64", () => {
    expect(() => commit(-1n, Scalar.ONE, 0n)).toThrow(RangeError);
    expect(() => commit(1n << 64n, Scalar.ONE, 0n)).toThrow(RangeError);
  });
});
