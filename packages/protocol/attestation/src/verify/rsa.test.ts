import { constants, privateEncrypt, publicDecrypt, sign } from "node:crypto";
import { describe, expect, test } from "vitest";
import { getRsaKeys } from "../testing/rsa-keys.ts";
import { bigEndian, type RsaHash, verifyRsaPkcs1, verifyRsaPss } from "./rsa.ts";

const message = new TextEncoder().encode("message");

function keyPair(bits: number, exponent = 65537) {
  const { publicKey, privateKey } = getRsaKeys(bits, exponent);
  const { n, e } = publicKey.export({ format: "jwk" });
  const number = (text: string) => bigEndian(Uint8Array.from(Buffer.from(text, "base64url")));
  return { privateKey, key: { modulus: number(n!), exponent: number(e!) } };
}

describe("RSA PKCS#1 v1.5", () => {
  const { privateKey, key } = keyPair(2048);
  const signature = (hash: string, text = message) => Uint8Array.from(sign(hash, text, privateKey));

  test.each<[RsaHash, string]>([
    ["SHA-256", "sha256"],
    ["SHA-384", "sha384"],
    ["SHA-512", "sha512"],
  ])("accepts OpenSSL's %s signature and rejects modified inputs", (hash, name) => {
    expect(verifyRsaPkcs1(key, hash, message, signature(name))).toBe(true);
    expect(verifyRsaPkcs1(key, hash, message, signature("sha1"))).toBe(false);
    expect(verifyRsaPkcs1(key, hash, new Uint8Array(1), signature(name))).toBe(false);
  });

  test("accepts exponent 3 and checks all of the padding", () => {
    const small = keyPair(2048, 3);
    const good = Uint8Array.from(sign("sha256", message, small.privateKey));
    expect(verifyRsaPkcs1(small.key, "SHA-256", message, good)).toBe(true);
    expect(verifyRsaPkcs1(small.key, "SHA-256", message, good.with(255, good[255]! ^ 1))).toBe(false);
  });

  test("rejects wrong lengths, values above the modulus and unsuitable keys", () => {
    const good = signature("sha256");
    expect(verifyRsaPkcs1(key, "SHA-256", message, good.subarray(1))).toBe(false);
    expect(verifyRsaPkcs1(key, "SHA-256", message, Uint8Array.of(0, ...good))).toBe(false);
    const above = (bigEndian(good) + key.modulus).toString(16);
    expect(verifyRsaPkcs1(key, "SHA-256", message, Uint8Array.from(Buffer.from(above, "hex")))).toBe(false);
    for (const exponent of [0n, 1n, 2n, 65536n, 1n << 40n]) {
      expect(verifyRsaPkcs1({ ...key, exponent }, "SHA-256", message, good)).toBe(false);
    }
    const weak = keyPair(1024);
    const weakSignature = Uint8Array.from(sign("sha256", message, weak.privateKey));
    expect(verifyRsaPkcs1(weak.key, "SHA-256", message, weakSignature)).toBe(false);
  });
});

test.each([2048, 2050])("verifies OpenSSL's RSA-PSS signatures with a %i-bit key", (bits) => {
  const { key, privateKey } = keyPair(bits);
  const signed = (hash: RsaHash, saltLength: number) =>
    sign(hash, message, { key: privateKey, padding: constants.RSA_PKCS1_PSS_PADDING, saltLength });
  for (const hash of ["SHA-256", "SHA-384", "SHA-512"] as const) {
    const signature = signed(hash, constants.RSA_PSS_SALTLEN_DIGEST);
    expect(verifyRsaPss(key, hash, message, signature)).toBe(true);
    expect(verifyRsaPss(key, hash, message.subarray(1), signature)).toBe(false);
    expect(verifyRsaPss(key, hash, message, signed(hash, 20))).toBe(false);
    expect(verifyRsaPss(key, hash, message, sign(hash, message, privateKey))).toBe(false);
  }
});

test("an RSA-PSS signature is rejected with the wrong length, padding or final byte", () => {
  const { key, privateKey } = keyPair(2048);
  const raw = { key: privateKey, padding: constants.RSA_NO_PADDING };
  const valid = sign("sha256", message, { ...raw, padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 32 });
  const encoded = new Uint8Array(publicDecrypt(raw, valid));
  const flip = (i: number) => privateEncrypt(raw, encoded.with(i, encoded[i]! ^ 1));
  const signatures = [privateEncrypt(raw, encoded), valid.subarray(1), flip(1), flip(255)];
  expect(signatures.map((bytes) => verifyRsaPss(key, "SHA-256", message, bytes))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

describe("an arithmetically correct signature", () => {
  const toBytes = (value: bigint, length: number) =>
    Buffer.from(value.toString(16).padStart(2 * length, "0"), "hex");

  /** Returns the message's PKCS#1 encoding with the given length. */
  function encode(length: number): bigint {
    const { privateKey } = keyPair(2048);
    const digestInfo = publicDecrypt(privateKey, sign("sha256", message, privateKey)).toString("hex");
    return BigInt(`0x01${`00${digestInfo}`.padStart(2 * length - 4, "f")}`);
  }

  // The modulus is derived from the signature, which is much faster than generating a key.
  test.each([
    ["a 2047-bit modulus", false, 5n << 680n, 3n, 256],
    ["a 2048-bit modulus", true, 3n << 681n, 3n, 256],
    ["an 8192-bit modulus", true, 3n << 2729n, 3n, 1024],
    ["an 8193-bit modulus", false, 7n << 2728n, 3n, 1025],
    ["fewer bytes than the modulus", false, 3n << 681n, 3n, 255],
    ["an even exponent", false, 15n << 508n, 4n, 256],
  ])("with %s is valid: %s", (_name, isValid, signature, exponent, length) => {
    const key = { modulus: signature ** exponent - encode(length), exponent };
    expect(verifyRsaPkcs1(key, "SHA-256", message, toBytes(signature, length))).toBe(isValid);
    expect(verifyRsaPkcs1(key, "SHA-256", message, toBytes(signature + key.modulus, length))).toBe(false);
  });

  test("needs an exponent from 3 to 2^32-1", () => {
    const { key, privateKey } = keyPair(2048, 2 ** 32 - 1);
    const signature = sign("sha256", message, privateKey);
    expect(verifyRsaPkcs1(key, "SHA-256", message, signature)).toBe(true);
    const privateExponent = bigEndian(Buffer.from(privateKey.export({ format: "jwk" }).d!, "base64url"));
    const equivalent = key.exponent + (key.exponent * privateExponent - 1n);
    expect(verifyRsaPkcs1({ ...key, exponent: equivalent }, "SHA-256", message, signature)).toBe(false);
    expect(verifyRsaPkcs1({ ...key, exponent: 1n }, "SHA-256", message, toBytes(encode(256), 256))).toBe(
      false,
    );
  });
});

test("an empty integer is zero", () => {
  expect(bigEndian(new Uint8Array(0))).toBe(0n);
});
