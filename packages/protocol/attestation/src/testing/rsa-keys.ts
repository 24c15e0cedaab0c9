import { generateKeyPairSync, type KeyObject } from "node:crypto";

const pairs = new Map<string, { publicKey: KeyObject; privateKey: KeyObject }>();

/** Returns an RSA key pair. Tests share one pair per size and exponent, because generating it is slow. */
export function getRsaKeys(modulusLength = 2048, publicExponent = 65537) {
  const name = `${modulusLength} ${publicExponent}`;
  const pair = pairs.get(name) ?? generateKeyPairSync("rsa", { modulusLength, publicExponent });
  pairs.set(name, pair);
  return pair;
}
