import {
  CryptoError,
  checkEd25519PublicKey,
  decodeEd25519PrivateDer,
  decodeEd25519PublicDer,
  decodePem,
  hexToBytes,
} from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "../user-error.ts";
import { userPath } from "../user-path.ts";

/** Reads a 32-byte Ed25519 private key from a PKCS#8 PEM file. @throws UserError; DocumentError */
export function readSigningKey(path: string): Uint8Array {
  const pem = readTextFile(path);
  try {
    return decodeEd25519PrivateDer(decodePem("PRIVATE KEY", pem));
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw new UserError(`${path} does not contain an Ed25519 private key`, {
      cause,
      advice: "pass a PEM file, such as one from: openssl genpkey -algorithm ed25519 -out key.pem",
    });
  }
}

/** Reads a 32-byte Ed25519 public key from 64 hex digits or the path of a PEM file. @throws UserError; DocumentError */
export function readPublicKey(text: string): Uint8Array {
  const isHex = /^[0-9a-fA-F]{64}$/.test(text);
  const pem = isHex ? "" : readTextFile(userPath(text));
  try {
    if (!isHex) return decodeEd25519PublicDer(decodePem("PUBLIC KEY", pem));
    const key = hexToBytes(text);
    checkEd25519PublicKey(key);
    return key;
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw new UserError(`${text} is not an Ed25519 public key`, {
      cause,
      advice:
        "pass 64 hex digits or a PEM file, such as one from: openssl pkey -in key.pem -pubout -out key.pub.pem",
    });
  }
}
