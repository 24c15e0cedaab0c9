import { readU64le, u64le } from "@mobilecoin-ts/crypto";
import { lessMask, zeroMask } from "@mobilecoin-ts/crypto/internal";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { divide, shiftRight } from "./secret-division.ts";

const edges = [0n, 8n, 32n, 63n].flatMap((bits) => [2n ** bits - 1n, 2n ** bits, 2n ** (bits + 1n) - 1n]);
const anyWidth = fc
  .tuple(fc.bigInt(0n, 2n ** 64n - 1n), fc.bigInt(0n, 63n))
  .map(([value, bits]) => value >> bits);

test("constant-time comparisons, shifts and division agree with bigint arithmetic", async () => {
  await fc.assert(
    fc.property(anyWidth, anyWidth, (a, b) => {
      expect(zeroMask(u64le(a))).toBe(a === 0n ? -1 : 0);
      expect(lessMask(u64le(a), u64le(b))).toBe(a < b ? -1 : 0);
      expect(readU64le(shiftRight(u64le(a), 7))).toBe(a >> 7n);
      if (b !== 0n) expect(readU64le(divide(u64le(a), u64le(b)))).toBe(a / b);
    }),
    { numRuns: 500, examples: edges.flatMap((a) => edges.map((b): [bigint, bigint] => [a, b])) },
  );
});
