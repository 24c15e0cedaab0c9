import { hexToBytes } from "@mobilecoin-ts/crypto";
import { type Authenticator, anonymousAuthenticator, tokenAuthenticator } from "@mobilecoin-ts/service";

/** The secrets of wallets' tokens, in hex. There are two while one is being replaced. */
export type ClientSecrets = readonly [string] | readonly [string, string];

/** Returns an authenticator that accepts the tokens of each secret, or every request if there are no secrets. */
export function createClientAuthenticator(secrets: ClientSecrets | undefined): Authenticator {
  if (secrets === undefined) return anonymousAuthenticator;
  const authenticators = secrets.map((secret) => tokenAuthenticator({ secret: hexToBytes(secret) }));
  return {
    authenticate: (credentials) =>
      authenticators
        // Every secret is checked, so that the time does not depend on which one matches.
        .map((authenticator) => authenticator.authenticate(credentials))
        .reduce((result, next) => (result.ok ? result : next)),
  };
}
