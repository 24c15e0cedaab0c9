import { hmac } from "@noble/hashes/hmac.js";
import { sha512 } from "@noble/hashes/sha2.js";
import { describe, expect, test } from "vitest";
import { bytesToHex, utf8 } from "./bytes.ts";
import * as portable from "./sha512-kernel.react-native.ts";
import * as kernel from "./sha512-kernel.ts";

describe.each([
  ["with WebAssembly", kernel],
  ["for React Native", portable],
])("HMAC-SHA-512 %s", (_name, { HmacSha512 }) => {
  test("matches the test vector in RFC 4231, section 4.3", () => {
    expect(bytesToHex(new HmacSha512(utf8("Jefe")).digest(utf8("what do ya want for nothing?")))).toBe(
      "164b7a7bfcf819e2e395fbe73b56e0a387bd64222e831fd610270cd7ea2505549758bf75c05a994a6d034f65f8f0e6fdcaeab1a34d4a6b4b636e070a38bce737",
    );
  });

  test("matches the library for key and message lengths near block boundaries", () => {
    const bytes = Uint8Array.from({ length: 300 }, (_, i) => 7 * i);
    const key = bytes.subarray(0, 64);
    const own = new HmacSha512(key);
    for (let length = 0; length <= bytes.length; length++) {
      const some = bytes.subarray(0, length);
      expect(own.digest(some)).toEqual(hmac(sha512, key, some));
      expect(new HmacSha512(some).digest(key)).toEqual(hmac(sha512, some, key));
    }
  });
});
