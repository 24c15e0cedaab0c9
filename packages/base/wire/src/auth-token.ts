import { bytesToHex, utf8 } from "@mobilecoin-ts/crypto";
import { toPlainBytes } from "@mobilecoin-ts/runtime/internal";
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { base64 } from "@scure/base";
import { WireError } from "./error.ts";

const SECRET_LENGTH = 32;
const MAC_LENGTH = 10;

/**
 * Creates a time-limited password for a service that authenticates clients with a shared secret. The format is
 * `user:seconds:mac`, where the MAC is the first 10 bytes of HMAC-SHA256 over `user:seconds`, in hex (04 section on
 * authentication, 07 section 2.11). The token travels in a request header, outside the attested channel, so the host
 * and any proxy that terminates TLS see the user name.
 * @param secret The 32-byte secret shared with the service.
 * @param unixSeconds The time of issue.
 * @throws WireError `SecretLength`, `UserName`
 */
export function authToken(secret: Uint8Array, username: string, unixSeconds: bigint): string {
  if (secret.length !== SECRET_LENGTH) {
    throw new WireError(
      "SecretLength",
      `expected ${SECRET_LENGTH} bytes, got ${secret.length}`,
      "token secret",
    );
  }
  rejectColon(username);
  const signed = `${username}:${unixSeconds}`;
  const mac = hmac(sha256, toPlainBytes(secret), utf8(signed)).subarray(0, MAC_LENGTH);
  return `${signed}:${bytesToHex(mac)}`;
}

/**
 * Returns the value of the `authorization` header for HTTP Basic authentication.
 * @throws WireError `UserName`
 */
export function basicAuthorization(username: string, password: string): string {
  rejectColon(username);
  return `Basic ${base64.encode(utf8(`${username}:${password}`))}`;
}

function rejectColon(username: string): void {
  if (username.includes(":")) throw new WireError("UserName", "must not contain a colon", "user name");
}
