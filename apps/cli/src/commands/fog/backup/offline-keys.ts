/** Recognizes the keys that must stay offline by their content, because a copy can have any name. */
import { createPrivateKey, type KeyObject, type X509Certificate } from "node:crypto";
import { constants, gunzipSync } from "node:zlib";

export type OfflineKey = "the root key" | "an enclave signing key";

/** The number of nested encodings that are decoded, such as DER in PEM in base64 in gzip. */
const MAX_DEPTH = 3;
const MAX_UNPACKED_BYTES = 2 ** 28;
const DER_TYPES = ["pkcs8", "pkcs1", "sec1"] as const;
/** The start of the version field, with which all three DER types begin. */
const VERSION = Buffer.of(0x02, 0x01);
const PEM_BODY = /PRIVATE KEY-----([^-]+)/g;
/** The shortest key, Ed25519 in PKCS #8, has 64 characters in base64. */
const ENCODED_RUN = /[\w+/\r\n-]{64,}/g;
const JWK = /\{[^{}]{0,4096}"kty"[^{}]{0,4096}\}/g;
const ENCRYPTED_PEM = /-----BEGIN ENCRYPTED PRIVATE KEY-----\s|Proc-Type: 4,ENCRYPTED\s/;

/** Returns which offline key a file contains at any position: as DER, PEM, JWK, base64 or hex, in UTF-16 or in gzip. */
export function findOfflineKey(bytes: Buffer, root: X509Certificate): OfflineKey | undefined {
  for (const key of findKeys(bytes, MAX_DEPTH)) {
    if (root.checkPrivateKey(key)) return "the root key";
    // SGX accepts only this kind of key, and other software does not use the exponent 3.
    const { modulusLength, publicExponent } = key.asymmetricKeyDetails ?? {};
    if (modulusLength === 3072 && publicExponent === 3n) return "an enclave signing key";
  }
  return undefined;
}

/** Returns whether a file has an encrypted private key, which could be an offline key. */
export function hasEncryptedKey(bytes: Buffer): boolean {
  // Encrypted PKCS #8 starts with the OID of PKCS #5 or #12, and PKCS #12 with its version and the OID of PKCS #7.
  const start = bytes.toString("hex", 0, 24);
  const isDer = /^30(..){1,3}(020103)?30(..){1,3}06..2a864886f70d01(05|07|0c)/.test(start);
  return isDer || ENCRYPTED_PEM.test(readAscii(bytes));
}

/** Returns the number of certificates and keys in a PEM file, or 0 for a binary file. */
export function countPemBlocks(bytes: Buffer): number {
  const text = readAscii(bytes);
  return bytes.includes("\0\0\0\0") ? 0 : [...text.matchAll(/-----BEGIN (?!EC PARAMETERS)/g)].length;
}

function* findKeys(bytes: Buffer, depth: number): Generator<KeyObject> {
  yield* findDerKeys(bytes);
  if (depth === 0) return;
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) {
    const options = { maxOutputLength: MAX_UNPACKED_BYTES, finishFlush: constants.Z_SYNC_FLUSH };
    for (const unpacked of attempt(() => gunzipSync(bytes, options))) yield* findKeys(unpacked, depth - 1);
  }

  const text = readAscii(bytes);
  for (const [, body = ""] of text.matchAll(PEM_BODY))
    yield* findDerKeys(Buffer.from(body.replace(/\\[rn]/g, ""), "base64"));
  if (text.includes('"kty"')) {
    for (const [json] of text.matchAll(JWK))
      yield* attempt(() => createPrivateKey({ key: JSON.parse(json), format: "jwk" }));
  }
  for (const [run] of text.matchAll(ENCODED_RUN)) {
    const digits = run.replace(/[\r\n]/g, "");
    yield* findKeys(Buffer.from(digits, /^[\da-f]+$/i.test(digits) ? "hex" : "base64"), depth - 1);
  }
}

function* findDerKeys(bytes: Buffer): Generator<KeyObject> {
  for (let index = bytes.indexOf(VERSION); index !== -1; index = bytes.indexOf(VERSION, index + 1)) {
    if ((bytes[index + 2] ?? 2) > 1) continue;
    // The SEQUENCE's length is in its second byte, or in the one or two bytes after that.
    for (const extraBytes of [0, 1, 2]) {
      const start = index - 2 - extraBytes;
      if (bytes[start] !== 0x30) continue;
      if (extraBytes > 0 && bytes[start + 1] !== 0x80 + extraBytes) continue;
      const lengthBytes = Math.max(1, extraBytes);
      const key = bytes.subarray(start, index + bytes.readUIntBE(index - lengthBytes, lengthBytes));
      for (const type of DER_TYPES) yield* attempt(() => createPrivateKey({ key, format: "der", type }));
    }
  }
}

/** Returns the ASCII text in a file of any Unicode encoding. Programs keep their zero bytes, which separate strings. */
function readAscii(bytes: Buffer): string {
  const text = bytes.toString("latin1");
  return text.startsWith("\x7fELF") ? text : text.replaceAll("\0", "");
}

function attempt<T>(decode: () => T): T[] {
  try {
    return [decode()];
  } catch {
    // The bytes only resembled this format.
    return [];
  }
}
