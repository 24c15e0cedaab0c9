/**
 * A request with an idempotency key needs no stored state: the account derives its id. The id also covers the payer and
 * the amount, so a payment of one request never carries the id of a request with other terms.
 */
import type { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, hkdfSha512, readU64le, utf8 } from "@mobilecoin-ts/crypto";
import type { Amount } from "@mobilecoin-ts/transaction";
import type { ChatIdentity, KeyedRequest } from "./model.ts";

const SALT = "mobilecoin-ts chat request";

/** Returns a request's id and its key's hash. Without the private view key, neither can be used to test a guessed key. */
export function deriveKeyedRequest(
  { viewPrivateKey }: AccountKey,
  { domain, user }: ChatIdentity,
  key: string,
  { to, value, tokenId }: Amount & { readonly to: string },
): KeyedRequest {
  const derive = (length: number, ...terms: readonly string[]) => {
    const info = utf8(JSON.stringify([domain, user, key, ...terms]));
    return hkdfSha512({ salt: SALT, key: viewPrivateKey.toBytes(), info, length });
  };
  // An id of 0 means that a request has no id.
  const id = readU64le(derive(8, to, String(value), String(tokenId))) || 1n;
  return { id, keyHash: bytesToHex(derive(16)), amount: { value, tokenId } };
}
