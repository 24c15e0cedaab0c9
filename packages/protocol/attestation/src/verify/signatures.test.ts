import { constants, generateKeyPairSync, sign } from "node:crypto";
import { concat, hexToBytes, utf8 } from "@mobilecoin-ts/crypto";
import { p256, p384 } from "@noble/curves/nist.js";
import { expect, test } from "vitest";
import { der } from "../simulation/der-writer.ts";
import { getRsaKeys } from "../testing/rsa-keys.ts";
import { createParty, editDer, type Party, runCheck } from "../testing/x509-lab.ts";
import { readDerSequence } from "./der.ts";
import { parsePublicKey, signatureAlgorithm } from "./public-key.ts";
import { areP256Scalars, verifySignature } from "./signatures.ts";

const message = utf8("message");
const identify = (oid: string, ...parameters: Uint8Array[]) => der.sequence(der.oid(oid), ...parameters);
const identifyEcdsa = (arc: number) => identify(`1.2.840.10045.4.3.${arc}`);
const identifyPkcs1 = (arc: number) => identify(`1.2.840.113549.1.1.${arc}`);
const identifyPss = (arc: number, tag = 0) =>
  identify("1.2.840.113549.1.1.10", der.sequence(der.explicit(tag, identify(`2.16.840.1.101.3.4.2.${arc}`))));
const ED25519 = identify("1.3.101.112");
const PSS = { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: constants.RSA_PSS_SALTLEN_DIGEST };
const createEcParty = (namedCurve: string) => createParty("test", generateKeyPairSync("ec", { namedCurve }));
const readAlgorithm = (identifier: Uint8Array) =>
  signatureAlgorithm(readDerSequence(identifier, "test"), "test");
const verify = (spki: Uint8Array, identifier: Uint8Array, signature: Uint8Array, signed = message) =>
  verifySignature(spki, parsePublicKey(spki, "test"), readAlgorithm(identifier)!, signed, signature);
const [ec, rsa] = [createParty("test"), createParty("signer", getRsaKeys())];

test.each<[string, string | null, Party, Uint8Array]>([
  ["P-256", "sha256", ec, identifyEcdsa(2)],
  ["P-256", "sha384", ec, identifyEcdsa(3)],
  ["P-384", "sha384", createEcParty("P-384"), identifyEcdsa(3)],
  ["P-521", "sha512", createEcParty("P-521"), identifyEcdsa(4)],
  ["secp256k1", "sha256", createEcParty("secp256k1"), identifyEcdsa(2)],
  ["Ed25519", null, createParty("test", generateKeyPairSync("ed25519")), ED25519],
  ["PKCS#1", "sha256", rsa, identifyPkcs1(11)],
  ["PKCS#1", "sha384", rsa, identifyPkcs1(12)],
  ["PKCS#1", "sha512", rsa, identifyPkcs1(13)],
  ["PSS", "sha256", rsa, identifyPss(1)],
  ["PSS", "sha384", rsa, identifyPss(2)],
  ["PSS", "sha512", rsa, identifyPss(3)],
])("a %s signature with hash %s is valid only for its algorithm", (name, hash, party, identifier) => {
  const signature = new Uint8Array(
    sign(hash, message, { key: party.privateKey, ...(name === "PSS" && PSS) }),
  );
  expect(verify(party.spki, identifier, signature)).toBe(true);
  for (const other of [identifyEcdsa(2), identifyPkcs1(11), identifyPss(1), ED25519]) {
    expect(verify(party.spki, other, signature)).toBe(String(other) === String(identifier));
  }
});

test("a cached result does not apply to another key, message or signature, and failures stay failures", () => {
  const signature = sign("sha256", message, ec.privateKey);
  const other = createParty("other");
  for (let round = 0; round < 2; round++) {
    expect(verify(ec.spki, identifyEcdsa(2), signature)).toBe(true);
    expect(verify(other.spki, identifyEcdsa(2), signature)).toBe(false);
    expect(verify(ec.spki, identifyEcdsa(2), signature, utf8("other"))).toBe(false);
    expect(verify(ec.spki, identifyEcdsa(2), signature.subarray(1))).toBe(false);
  }
});

test("a P-256 key may be compressed, but not in hybrid form or followed by more bytes", () => {
  const signature = sign("sha256", message, ec.privateKey);
  const point = ec.spki.slice(-65);
  const parity = point[64]! & 1;
  const results = [
    point.slice(0, 33).with(0, 2 + parity),
    point.with(0, 6 + parity),
    Uint8Array.of(...point, 0),
  ]
    .map((encoded) => editDer(ec.spki, [], (members) => members.with(1, der.bits(encoded))))
    .map((spki) => verify(spki, identifyEcdsa(2), signature));
  expect(results).toEqual([true, false, false]);
});

test("an ECDSA signature may have a high or low s", () => {
  const { spki, privateKey } = createEcParty("P-384");
  const { r, s } = p384.Signature.fromBytes(sign("sha384", message, privateKey), "der");
  for (const value of [s, p384.Point.CURVE().n - s]) {
    expect(verify(spki, identifyEcdsa(3), der.sequence(der.integer(r), der.integer(value)))).toBe(true);
  }
});

test("unknown curves, key types and PSS hashes are unsupported", () => {
  for (const algorithm of [
    identify("1.2.840.10045.2.1", der.oid("1.3.132.0.33")),
    identify("1.2.840.10045.2.1", der.oid("1.2.840.10045.3.1.7").with(0, 0x04)),
    identify("1.3.132.1.12", der.oid("1.2.840.10045.3.1.7")),
  ]) {
    expect(parsePublicKey(der.sequence(algorithm, der.bits(message)), "test")).toEqual({
      kind: "unsupported",
    });
  }
  expect([identifyPss(4), identifyPss(1, 1)].map(readAlgorithm)).toEqual([undefined, undefined]);
});

test("an RSA key has exactly two numbers", () => {
  const spki = der.sequence(identifyPkcs1(1), der.bits(der.sequence(...[15, 3, 0].map(der.integer))));
  expect(runCheck(() => parsePublicKey(spki, "test"))).toBe("Der");
});

test("both halves of a raw P-256 signature range from 1 to n-1", () => {
  const { n } = p256.Point.CURVE();
  const encode = (...values: bigint[]) =>
    concat(...values.map((value) => hexToBytes(value.toString(16).padStart(64, "0"))));
  expect(areP256Scalars(encode(1n, n - 1n))).toBe(true);
  for (const invalid of [encode(0n, 1n), encode(1n, n), encode(1n, 0n, 1n)])
    expect(areP256Scalars(invalid)).toBe(false);
});
