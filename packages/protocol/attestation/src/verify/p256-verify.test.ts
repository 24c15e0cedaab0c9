import { concat } from "@mobilecoin-ts/crypto";
import { p256 } from "@noble/curves/nist.js";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { nativeP256, portableP256 } from "./p256-verify.ts";

const native = nativeP256()!;
const { n: order } = p256.Point.CURVE();
const bytes = (length: number) => fc.uint8Array({ minLength: length, maxLength: length });
const scalar = (value: bigint): Uint8Array =>
  Uint8Array.from(value.toString(16).padStart(64, "0").match(/../g)!, (byte) => Number.parseInt(byte, 16));

test("OpenSSL and the portable verifier accept and reject the same signatures, with high or low s", async () => {
  await fc.assert(
    fc.property(bytes(48), fc.uint8Array({ maxLength: 100 }), fc.nat(), (seed, message, position) => {
      const { secretKey } = p256.keygen(seed);
      const point = p256.getPublicKey(secretKey, false);
      const signature = p256.sign(message, secretKey, { lowS: true });
      const { r, s } = p256.Signature.fromBytes(signature);
      const tampered = signature.slice();
      tampered[position % 64]! ^= 1 << (position % 8);
      const wrongPoint = point.slice();
      wrongPoint[1 + (position % 64)]! ^= 1;
      for (const [key, candidate, holds] of [
        [point, signature, true],
        [point, concat(scalar(r), scalar(order - s)), true],
        [point, tampered, false],
        [point, signature.subarray(1), false],
        [point, concat(scalar(r), scalar(0n)), false],
        [point, concat(scalar(0n), scalar(s)), false],
        [point, concat(scalar(r), scalar(order)), false],
        [wrongPoint, signature, false],
      ] as const) {
        expect([native, portableP256].map((verify) => verify(key, message, candidate))).toEqual([
          holds,
          holds,
        ]);
      }
    }),
    { numRuns: 20 },
  );
});

test.each([undefined, {}])("there is no native verifier if the process global is %o", (value) => {
  vi.stubGlobal("process", value);
  try {
    expect(nativeP256()).toBeUndefined();
  } finally {
    vi.unstubAllGlobals();
  }
});
