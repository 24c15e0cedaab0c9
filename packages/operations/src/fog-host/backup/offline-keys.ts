import { createPrivateKey, type KeyObject, type PrivateKeyInput, type X509Certificate } from "node:crypto";

const DER_TYPES = ["pkcs8", "pkcs1", "sec1"] as const;
const PEM_BODY = /PRIVATE KEY-----([^-]{1,16384})/g;

/** Returns which offline key a file contains, as DER or in any of its PEM blocks. */
export function findOfflineKey(
  bytes: Buffer,
  root: X509Certificate,
): "the root key" | "an enclave signing key" | undefined {
  for (const key of listPrivateKeys(bytes)) {
    if (root.checkPrivateKey(key)) return "the root key";
    // SGX accepts only this kind of key, and other software does not use the exponent 3.
    const { modulusLength, publicExponent } = key.asymmetricKeyDetails ?? {};
    if (modulusLength === 3072 && publicExponent === 3n) return "an enclave signing key";
  }
  return undefined;
}

/** Returns the unencrypted private keys in a DER or PEM file. */
export function listPrivateKeys(bytes: Buffer): KeyObject[] {
  // Fog also reads text files in UTF-16.
  const text = bytes.toString("latin1");
  const ascii = text.includes("K\0E\0Y\0-") ? text.replaceAll("\0", "") : text;
  const blocks = [...ascii.matchAll(PEM_BODY)].map(([, body = ""]) => Buffer.from(body, "base64"));
  return [bytes, ...blocks].flatMap((key) =>
    DER_TYPES.flatMap((type) => parseKey({ key, format: "der", type })),
  );
}

function parseKey(input: PrivateKeyInput): KeyObject[] {
  try {
    return [createPrivateKey(input)];
  } catch {
    // Most files are not keys.
    return [];
  }
}
