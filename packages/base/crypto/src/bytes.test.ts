import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  bytesToHex,
  compareBytes,
  equalBytes,
  hexToBytes,
  readU64be,
  readU64le,
  releaseBytes,
  u32le,
  u64be,
  u64le,
  utf8,
} from "./bytes.ts";
import { CryptoError } from "./error.ts";

const u64 = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n });

describe("integers", () => {
  test("round-trip in both byte orders", async () => {
    await fc.assert(
      fc.property(u64, (value) => {
        expect(readU64le(u64le(value))).toBe(value);
        expect(readU64be(u64be(value))).toBe(value);
        expect(u64le(value).toReversed()).toEqual(u64be(value));
      }),
    );
  });

  test("reject out-of-range values", () => {
    for (const bad of [-1n, 2n ** 64n]) {
      expect(() => u64le(bad)).toThrow(expect.objectContaining({ code: "IntegerOutOfRange" }));
      expect(() => u64be(bad)).toThrow(CryptoError);
    }
    for (const bad of [-1, 2 ** 32, 0.5, Number.NaN]) expect(() => u32le(bad)).toThrow(CryptoError);
    expect(u32le(0x04030201)).toEqual(Uint8Array.of(1, 2, 3, 4));
  });

  test("are read only within bounds, including from a view of a larger buffer", () => {
    const inner = Uint8Array.of(9, 9, 1, 0, 0, 0, 0, 0, 0, 0, 9).subarray(1, 10);
    expect(readU64le(inner, 1)).toBe(1n);
    expect(() => readU64le(inner, 2)).toThrow(expect.objectContaining({ code: "LengthMismatch" }));
    expect(() => readU64be(inner, -1)).toThrow(CryptoError);
  });
});

describe("comparison", () => {
  test("equality is consistent with ordering", async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), fc.uint8Array(), (a, b) => {
        expect(equalBytes(a, b)).toBe(compareBytes(a, b) === 0);
        expect(Math.sign(compareBytes(a, b))).toBe(-Math.sign(compareBytes(b, a)) + 0);
      }),
    );
  });

  test("detects a single-bit difference anywhere in short and long byte strings", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 400 }), fc.nat(), (bytes, bit) => {
        expect(equalBytes(bytes, bytes.slice())).toBe(true);
        const tampered = bytes.slice();
        tampered[(bit >> 3) % tampered.length]! ^= 1 << (bit & 7);
        expect(equalBytes(bytes, tampered)).toBe(false);
        expect(equalBytes(bytes, bytes.slice(1))).toBe(false);
      }),
    );
  });

  test("sorts a prefix first and compares bytes as unsigned", () => {
    expect(compareBytes(Uint8Array.of(1), Uint8Array.of(1, 0))).toBeLessThan(0);
    expect(compareBytes(Uint8Array.of(0x7f), Uint8Array.of(0x80))).toBeLessThan(0);
  });
});

describe("hex", () => {
  test("round trips", async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        expect(hexToBytes(bytesToHex(bytes))).toEqual(bytes);
        expect(hexToBytes(bytesToHex(bytes).toUpperCase())).toEqual(bytes);
      }),
    );
  });

  test("is lowercase and handles a view of a larger buffer", () => {
    expect(bytesToHex(Uint8Array.of(0xff, 0x0a, 0xbc, 0, 0xff).subarray(1, 4))).toBe("0abc00");
  });

  test("rejects invalid input", () => {
    for (const bad of ["0", "zz", "0x00", " 00"]) {
      expect(() => hexToBytes(bad)).toThrow(expect.objectContaining({ code: "InvalidHex" }));
    }
  });
});

test("UTF-8 and hex encoding match the platform for short and long input", async () => {
  const ascii = fc.string({ maxLength: 80, size: "max" });
  await fc.assert(
    fc.property(ascii, fc.string({ unit: "binary", maxLength: 2 }), (start, end) => {
      const bytes = utf8(start + end);
      expect(bytes).toEqual(new TextEncoder().encode(start + end));
      expect(bytesToHex(bytes)).toBe(Buffer.from(bytes).toString("hex"));
    }),
  );
});

describe("releaseBytes", () => {
  test("empties every view of a large array's buffer, and can be repeated", () => {
    const whole = new Uint8Array(10_000);
    const part = whole.subarray(100);
    releaseBytes(part);
    releaseBytes(whole);
    expect([whole.length, part.length]).toEqual([0, 0]);
  });

  test.each<[string, Uint8Array]>([
    ["a short view", new Uint8Array(10_000).subarray(0, 8191)],
    ["shared memory", new Uint8Array(new SharedArrayBuffer(10_000))],
    [
      "an array in an engine without ArrayBuffer.transfer",
      new Uint8Array(Object.assign(new ArrayBuffer(10_000), { transfer: undefined })),
    ],
  ])("does not free %s", (_, bytes) => {
    releaseBytes(bytes);
    expect(bytes.buffer.byteLength).toBe(10_000);
  });
});
