/** A service that can spend starts only if it has an API key, or if its operator has chosen to run without one. */
import { WalletServiceError } from "../model/error.ts";
import { hashOfSecret, isSecretOf, type StoredApiKey } from "./api-key.ts";

export interface ApiKeyOptions {
  /** The API key that is set at startup. As in full-service, it has all permissions. An empty string sets no key. */
  readonly apiKey?: string | undefined;
  /**
   * Allows a start without an API key, so that every caller has all permissions. It has no effect once the service has
   * a key, even a revoked one.
   */
  readonly noApiKey?: boolean | undefined;
}

/** The credentials of a request. */
export interface Caller {
  /** The value of the `X-API-KEY` header. It is a secret. */
  readonly apiKey: string | undefined;
}

/** Returns whether a service can start only if its store has an API key. */
export function needsStoredKey({ apiKey, noApiKey }: ApiKeyOptions): boolean {
  return !apiKey && noApiKey !== true;
}

/** Checks that a service may start with these stored keys. @throws WalletServiceError `ApiKeyRequired` */
export function requireApiKey(options: ApiKeyOptions, stored: readonly StoredApiKey[] = []): void {
  if (!needsStoredKey(options) || stored.some(({ revokedAt }) => revokedAt === undefined)) return;
  throw new WalletServiceError(
    "ApiKeyRequired",
    stored.length > 0
      ? "all of the service's API keys are revoked: set MC_API_KEY (in code, `apiKey`) to a new secret; nothing was changed"
      : "the service has no API key, so any caller could spend its funds: set MC_API_KEY to a secret that your clients send, or pass --no-api-key if only trusted clients can connect (in code, `apiKey` or `noApiKey`); nothing was changed",
  );
}

/**
 * Returns the check of a service that stores no keys. It accepts every caller if no key is set, and otherwise throws
 * WalletServiceError `Unauthorized` for a caller without that key.
 */
export function createKeyCheck(expected: string | undefined): (caller: Caller) => void {
  const hash = expected ? hashOfSecret(expected) : undefined;
  return ({ apiKey }) => {
    if (hash === undefined) return;
    if (apiKey === undefined) throw new WalletServiceError("Unauthorized", "the X-API-KEY header is missing");
    if (!isSecretOf(apiKey, hash))
      throw new WalletServiceError("Unauthorized", "the key in X-API-KEY is unknown");
  };
}
