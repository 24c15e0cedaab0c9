import { ed25519 } from "@noble/curves/ed25519.js";
import { sha512 } from "@noble/hashes/sha2.js";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { bytesToHex, concat, hexToBytes } from "./bytes.ts";
import { ed25519PublicKey, ed25519Sign, ed25519VerifyStrict } from "./ed25519.ts";
import { isEd25519Point, isSmallOrderEd25519 } from "./ed25519-keys.ts";
import { nativeKeys } from "./native-keys.ts";

const { Point } = ed25519;
const L = Point.Fn.ORDER;
const P = 2n ** 255n - 19n;
const openssl = nativeKeys("ed25519")!;
const torsion = Point.fromHex("c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a");

const littleEndian = (bytes: Uint8Array): bigint => BigInt(`0x${bytesToHex(bytes.toReversed())}`);
const le32 = (value: bigint): Uint8Array<ArrayBuffer> =>
  hexToBytes(value.toString(16).padStart(64, "0")).toReversed();

/** Returns whether OpenSSL, which checks the same equation, accepts a signature. Our verifier must agree. */
function agreedVerdict(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  const verdict = openssl.crypto.verify(null, message, openssl.publicKey(publicKey), signature);
  expect(ed25519VerifyStrict(publicKey, message, signature)).toBe(verdict);
  return verdict;
}

const thirtyTwo = fc.uint8Array({ minLength: 32, maxLength: 32 });

test("matches OpenSSL for key derivation, signing and verification of modified signatures", async () => {
  await fc.assert(
    fc.property(
      thirtyTwo,
      fc.uint8Array({ maxLength: 300, size: "max" }),
      fc.nat(1023),
      (seed, message, bit) => {
        const signature = ed25519Sign(seed, message);
        expect(signature).toEqual(
          new Uint8Array(openssl.crypto.sign(null, message, openssl.privateKey(seed))),
        );
        expect(ed25519PublicKey(seed)).toEqual(openssl.publicBytes(openssl.privateKey(seed)));
        const both = concat(ed25519PublicKey(seed), signature);
        if (bit < 768) both[bit >> 3]! ^= 1 << (bit & 7);
        expect(agreedVerdict(both.slice(0, 32), message, both.slice(32))).toBe(bit >= 768);
      },
    ),
    { numRuns: 200 },
  );
});

test("accepts the same points as the library", async () => {
  const isPoint = (bytes: Uint8Array): boolean => {
    try {
      Point.fromBytes(bytes, true);
      return true;
    } catch {
      return false;
    }
  };
  const edges = [0n, 1n, P - 1n, ...Array.from({ length: 19 }, (_, i) => P + BigInt(i))];
  const examples = edges.flatMap((y): [Uint8Array<ArrayBuffer>][] => [[le32(y)], [le32(y + 2n ** 255n)]]);
  await fc.assert(
    fc.property(
      fc.oneof(thirtyTwo, fc.constant(le32(2n))),
      (bytes) => isEd25519Point(bytes) === isPoint(bytes),
    ),
    { numRuns: 200, examples },
  );
});

test("verifies consistently with and without a table, and after tables are evicted", () => {
  const signers = Array.from({ length: 40 }, (_, i) => {
    const seed = new Uint8Array(32).fill(i);
    return { publicKey: ed25519PublicKey(seed), signature: ed25519Sign(seed, Uint8Array.of(i)) };
  });
  for (let round = 0; round < 12; round++) {
    for (const [i, { publicKey, signature }] of signers.entries()) {
      expect(ed25519VerifyStrict(publicKey, Uint8Array.of(i), signature)).toBe(true);
      expect(ed25519VerifyStrict(publicKey, Uint8Array.of(i + 1), signature)).toBe(false);
    }
  }
});

test("agrees with OpenSSL on crafted signatures: torsion, oversized responses and unreduced coordinates", () => {
  const points = [0n, 1n, 2n, 3n, 4n, 5n, 6n, 7n].map((k) =>
    k === 0n ? Point.ZERO : torsion.multiplyUnsafe(k),
  );
  const odd = [P, P + 1n, P + 2n, P + 3n, P + 18n].flatMap((y) => [le32(y), le32(y + 2n ** 255n)]);
  const noPoint = le32(2n);
  let accepted = 0;
  for (const extra of points) {
    for (let i = 0; i < 24; i++) {
      const message = Uint8Array.of(i);
      const publicKey = Point.BASE.multiply(7n).add(extra).toBytes();
      const commitment = Point.BASE.multiply(9n).toBytes();
      const k = littleEndian(sha512(concat(commitment, publicKey, message))) % L;
      const response = (9n + k * 7n) % L;
      for (const s of [response, response + L]) {
        const signature = concat(commitment, le32(s));
        if (agreedVerdict(publicKey, message, signature)) accepted += 1;
      }
    }
  }
  // Only signatures whose challenge cancels the torsion are valid.
  expect(accepted).toBeGreaterThan(24);
  const large = (bytes: Uint8Array) => !isSmallOrderEd25519(bytes);
  const mixed = points.map((point) => Point.BASE.multiply(5n).add(point).toBytes());
  for (const key of [...odd, noPoint, ...mixed].filter(large)) {
    for (const commitment of [...odd, noPoint, ...mixed].filter(large)) {
      for (const s of [0n, 5n]) {
        agreedVerdict(key, Uint8Array.of(1), concat(commitment, le32(s)));
      }
    }
  }
});

test("rejects every encoding of a small-order point as a key or commitment", () => {
  const eight = [0n, 1n, 2n, 3n, 4n, 5n, 6n, 7n].map((k) =>
    k === 0n ? Point.ZERO : torsion.multiplyUnsafe(k),
  );
  for (const point of eight) {
    const { y } = point.toAffine();
    for (const encoding of [y, y + P].filter((value) => value < 2n ** 255n)) {
      for (const sign of [0n, 2n ** 255n]) {
        const bytes = le32(encoding + sign);
        expect(isSmallOrderEd25519(bytes)).toBe(true);
        expect(ed25519VerifyStrict(bytes, Uint8Array.of(1), new Uint8Array(64).fill(1, 32, 33))).toBe(false);
      }
    }
  }
  expect(isSmallOrderEd25519(Point.BASE.toBytes())).toBe(false);
});
