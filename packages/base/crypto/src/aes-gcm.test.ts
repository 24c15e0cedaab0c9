import * as fc from "fast-check";
import { expect, test } from "vitest";
import { aesGcm, nativeAesGcm, portableAesGcm } from "./aes-gcm.ts";

const bytes = (length: number) => fc.uint8Array({ minLength: length, maxLength: length });
const native = nativeAesGcm();

test("uses the native implementation in Node.js", () => {
  expect(native).toBeDefined();
  expect(aesGcm).not.toBe(portableAesGcm);
});

test("both implementations produce the same bytes, decrypt each other's output and reject tampering", async () => {
  await fc.assert(
    fc.property(
      bytes(32),
      bytes(12),
      fc.uint8Array({ maxLength: 40 }),
      fc.uint8Array({ maxLength: 200 }),
      fc.nat(),
      (key, nonce, aad, plaintext, position) => {
        const sealed = portableAesGcm.encrypt(key, nonce, aad, plaintext);
        expect(native!.encrypt(key, nonce, aad, plaintext)).toEqual(sealed);
        for (const form of [portableAesGcm, native!]) {
          const opened = form.decrypt(key, nonce, aad, sealed);
          expect(opened).toEqual(plaintext);
          expect(Object.getPrototypeOf(opened)).toBe(Uint8Array.prototype);
          const tampered = sealed.slice();
          tampered[position % tampered.length]! ^= 1;
          expect(() => form.decrypt(key, nonce, aad, tampered)).toThrow();
          expect(() => form.decrypt(key, nonce, Uint8Array.of(...aad, 0), sealed)).toThrow();
          expect(() => form.decrypt(key, nonce, aad, sealed.slice(0, 15))).toThrow();
        }
      },
    ),
    { numRuns: 50 },
  );
});
