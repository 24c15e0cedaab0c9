/** Parses a node's keys. Errors omit the value and the cause, because either may contain most of a private key. */
import { existsSync } from "node:fs";
import {
  decodeEd25519PrivateDer,
  decodeEd25519PublicDer,
  decodePem,
  hexToBytes,
} from "@mobilecoin-ts/crypto";
import { UserError } from "../user-error.ts";
import { userPath } from "../user-path.ts";
import { readPublicKey, readSigningKey } from "./key-files.ts";

export const HEX_KEY = /^[0-9a-fA-F]{64}$/;

/** Returns the absolute path of the file that a key option names, or undefined if there is no such file. */
export function findKeyFile(text: string): string | undefined {
  const path = userPath(text);
  return text !== "" && existsSync(path) ? path : undefined;
}

/** Parses `--msg-signer-key`, and returns the 32-byte private key. @throws UserError; DocumentError */
export function parseSignerKey(text: string): Uint8Array {
  const file = findKeyFile(text);
  if (file !== undefined) return readSigningKey(file);
  try {
    return decodeEd25519PrivateDer(
      text.includes("-----BEGIN")
        ? decodePem("PRIVATE KEY", text)
        : new Uint8Array(Buffer.from(text, "base64")),
    );
  } catch {
    throw new UserError(
      "the message signer key must be a base64-encoded private Ed25519 key in DER format (48 bytes), or the path or contents of its PEM file",
      { advice: "check that the file exists and that this user can read it, or that the key is complete" },
    );
  }
}

/** Parses `--minting-trust-root`, and returns the 32-byte public key. @throws UserError; DocumentError */
export function parseTrustRoot(text: string): Uint8Array {
  if (HEX_KEY.test(text)) return hexToBytes(text);
  const file = findKeyFile(text);
  if (file !== undefined) return readPublicKey(file);
  try {
    return decodeEd25519PublicDer(decodePem("PUBLIC KEY", text));
  } catch {
    throw new UserError(
      "invalid --minting-trust-root (MC_MINTING_TRUST_ROOT): expected 64 hex digits, or the path or contents of a PEM file with a public Ed25519 key",
      {
        advice: "check that the file exists, and that it is the public key, such as trust-root.pem.pub",
        exitCode: 2,
      },
    );
  }
}
