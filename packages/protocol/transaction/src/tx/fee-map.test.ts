import { bytesToHex } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import {
  DEFAULT_FEE_MAP,
  type FeeMap,
  feeMapDigest,
  feePriority,
  findMinimumFee,
  requireValidFeeMap,
} from "./fee-map.ts";

const feeMap = (fees: Record<number, bigint>): FeeMap =>
  new Map(Object.entries(fees).map(([tokenId, fee]) => [BigInt(tokenId), fee]));

const check = (fees: FeeMap): unknown => {
  try {
    return requireValidFeeMap(fees);
  } catch (error) {
    const { area, code, data } = error as { area: string; code: string; data: unknown };
    return { area, code, data };
  }
};

describe("a fee map", () => {
  test("is valid if it includes token 0 and all fees are multiples of 128", () => {
    expect(check(DEFAULT_FEE_MAP)).toBeUndefined();
    expect(check(feeMap({ 0: 128n, 1: 1024n }))).toBeUndefined();
  });

  test("first reports the lowest token id whose fee is too small", () => {
    expect(check(feeMap({ 9: 0n, 3: 127n, 0: 129n }))).toEqual({
      area: "feeMap",
      code: "InvalidFeeTooSmall",
      data: { tokenId: 3n },
    });
  });

  test("next reports the lowest token id whose fee is not a multiple of 128", () => {
    expect(check(feeMap({ 9: 129n, 3: 300n }))).toEqual({
      area: "feeMap",
      code: "InvalidFeeNotDivisible",
      data: { tokenId: 3n },
    });
  });

  test.each([0, 1, 2])("is rejected if only token %i has an invalid fee", (tokenId) => {
    const withFee = (fee: bigint) => check(feeMap({ 0: 128n, 1: 128n, 2: 128n, [tokenId]: fee }));
    expect(withFee(0n)).toMatchObject({ code: "InvalidFeeTooSmall" });
    expect(withFee(192n)).toMatchObject({ code: "InvalidFeeNotDivisible" });
  });

  test("finally reports a missing fee for token 0", () => {
    expect(check(feeMap({ 1: 128n }))).toMatchObject({ code: "MissingFee" });
    expect(check(new Map())).toMatchObject({ code: "MissingFee" });
  });

  test("matches the digests in 02 section 2.17, regardless of insertion order", () => {
    expect(bytesToHex(feeMapDigest(DEFAULT_FEE_MAP))).toBe(
      "79c184506718faa8b0769d78d5d296eea5c072dcd7a900194fafb9eef2828d2e",
    );
    const two = "848a29591b8d1994efc1d200e1c7c841174f1c583824134d8428ef0e2cba63fb";
    const entries: [bigint, bigint][] = [
      [1n, 1024n],
      [0n, 400_000_000n],
    ];
    expect(bytesToHex(feeMapDigest(new Map(entries)))).toBe(two);
    expect(bytesToHex(feeMapDigest(new Map(entries.reverse())))).toBe(two);
  });
});

test("priority counts 128ths of the minimum fee, rounded down", () => {
  expect(feePriority(400_000_000n, 400_000_000n)).toBe(128n);
  expect(feePriority(1000n, 256n)).toBe(500n);
  expect(feePriority(1001n, 256n)).toBe(500n);
  expect(feePriority(383n, 256n)).toBe(191n);
  expect(() => feePriority(383n, 127n)).toThrow(RangeError);
});

test("a minimum fee is found only if all 64 bits of the token id match", () => {
  const fees = new Map([
    [0n, 400_000_000n],
    [1n, 2560n],
    [1n << 63n, 128n],
  ]);
  for (const tokenId of [0n, ...Array.from({ length: 64 }, (_, bit) => 1n << BigInt(bit))]) {
    expect(findMinimumFee(fees, tokenId)).toBe(fees.get(tokenId));
  }
});
