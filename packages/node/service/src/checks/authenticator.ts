import { createHmac } from "node:crypto";
import { equalBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { ServiceError } from "../error.ts";

/** The username and password from a Basic `authorization` header. */
export interface BasicCredentials {
  readonly username: string;
  readonly password: string;
}

/** The reason why authentication failed (04 section 2.9.1). */
export type AuthenticationFailure =
  "Unauthenticated" | "InvalidAuthorizationToken" | "ExpiredAuthorizationToken";

type AuthenticationResult =
  | { readonly ok: true; readonly username: string | undefined }
  | { readonly ok: false; readonly failure: AuthenticationFailure };

/** Checks the credentials of a request, which are undefined if it has none. */
export interface Authenticator {
  authenticate(credentials: BasicCredentials | undefined): AuthenticationResult;
}

/** Accepts every request. Malformed headers are still rejected before the authenticator is called. */
export const anonymousAuthenticator: Authenticator = {
  authenticate: (credentials) => ({ ok: true, username: credentials?.username }),
};

export interface TokenAuthenticatorOptions {
  /** The secret shared with clients (32 bytes). */
  readonly secret: Uint8Array;
  /**
   * The maximum difference between a token's timestamp and the current time, in either direction. Defaults to one day.
   */
  readonly maxLifetimeSeconds?: number;
  /** Returns the Unix time in milliseconds. Defaults to `Date.now`. */
  readonly now?: () => number;
}

const SECRET_LENGTH = 32;
const MAC_LENGTH = 10;
const DAY_SECONDS = 86_400;
const U64_MAX = 2n ** 64n - 1n;

/**
 * Returns an authenticator that accepts tokens created with the shared secret (04 section 2.9.1).
 *
 * @throws ServiceError `TokenSecret`
 */
export function tokenAuthenticator(options: TokenAuthenticatorOptions): Authenticator {
  const { secret, maxLifetimeSeconds = DAY_SECONDS, now = Date.now } = options;
  if (secret.length !== SECRET_LENGTH) {
    throw new ServiceError(
      "TokenSecret",
      `the token secret must be ${SECRET_LENGTH} bytes, got ${secret.length}`,
    );
  }
  return {
    authenticate(credentials) {
      if (credentials === undefined) return { ok: false, failure: "Unauthenticated" };
      const invalid = { ok: false, failure: "InvalidAuthorizationToken" } as const;
      const [username, time, mac, ...more] = credentials.password.split(":");
      if (username === undefined || time === undefined || mac === undefined || more.length > 0)
        return invalid;
      if (username !== credentials.username) return invalid;
      // Like the reference, allow a plus sign and leading zeros. The MAC covers them as written.
      if (!/^\+?[0-9]+$/.test(time)) return invalid;
      const seconds = BigInt(time.replace("+", ""));
      if (seconds > U64_MAX) return invalid;
      const distanceMs = Math.abs(now() - Number(seconds) * 1000);
      if (distanceMs >= maxLifetimeSeconds * 1000) return { ok: false, failure: "ExpiredAuthorizationToken" };
      const expected = tokenMac(secret, username, time);
      const actual = macBytes(mac);
      if (actual === undefined || !equalBytes(expected, actual)) return invalid;
      return { ok: true, username };
    },
  };
}

/** Computes the token MAC over the timestamp string as written, not over its numeric value. */
function tokenMac(secret: Uint8Array, username: string, time: string): Uint8Array {
  return createHmac("sha256", secret).update(`${username}:${time}`).digest().subarray(0, MAC_LENGTH);
}

function macBytes(text: string): Uint8Array | undefined {
  return text.length === MAC_LENGTH * 2 && /^[0-9a-fA-F]*$/.test(text) ? hexToBytes(text) : undefined;
}
