import { hash as hashOnce, randomBytes, timingSafeEqual } from "node:crypto";
import { hexBytes, list, optional, type Shape, struct, text, u32 } from "@mobilecoin-ts/documents";
import { WalletServiceError } from "../model/error.ts";
import { milliseconds, oneOf, shortText, valuesByToken } from "../model/shapes.ts";

/**
 * A permission of an API key: query (`read`), prepare payments (`build`), pay (`submit`), handle account keys
 * (`export`), approve the payments of other API keys (`approve`), manage API keys, webhooks and the audit log
 * (`manage`), or use only the invoice routes (`invoices`).
 */
export type Scope = (typeof SCOPES)[number];
export const SCOPES = ["read", "build", "submit", "export", "approve", "manage", "invoices"] as const;

/** The permissions and limits that an operator sets for an API key. */
export interface ApiKeySettings {
  /** A human-readable label, such as the name of the key's holder. */
  readonly name: string;
  readonly scopes: readonly Scope[];
  /** The maximum number of calls per minute. Unlimited by default. */
  readonly callsPerMinute: number | undefined;
  /**
   * The maximum amount that the key may spend per UTC day, keyed by token id. If this is set, tokens that are not
   * listed cannot be spent. By default, there is no limit.
   */
  readonly dailyLimits: ReadonlyMap<bigint, bigint> | undefined;
  /**
   * The amount above which a payment needs another key's approval, keyed by token id. If this is set, every payment in
   * an unlisted token needs approval. By default, no payment needs approval.
   */
  readonly approvalAbove: ReadonlyMap<bigint, bigint> | undefined;
  /**
   * The printable addresses that the key may pay, in addition to the paying account's own addresses. By default, the
   * key may pay any address.
   */
  readonly allowedAddresses: readonly string[] | undefined;
  /**
   * The maximum transaction fee, by token id. For a key with any payout rule, the default is ten times the network's
   * minimum fee.
   */
  readonly maxFees?: ReadonlyMap<bigint, bigint> | undefined;
}

export interface ApiKey extends ApiKeySettings {
  readonly id: string;
  /** When the key was created, in milliseconds since the Unix epoch. */
  readonly createdAt: number;
  readonly revokedAt: number | undefined;
}

export interface StoredApiKey extends ApiKey {
  /** The 32-byte SHA-256 hash of the key. */
  readonly hash: Uint8Array;
}

export const storedApiKey: Shape<StoredApiKey> = struct<StoredApiKey>({
  id: ["id", shortText(100)],
  name: ["name", shortText(100)],
  scopes: ["scopes", list(oneOf(...SCOPES))],
  callsPerMinute: ["calls_per_minute", optional(u32)],
  dailyLimits: ["daily_limits", optional(valuesByToken)],
  approvalAbove: ["approval_above", optional(valuesByToken)],
  allowedAddresses: ["allowed_addresses", optional(list(text))],
  maxFees: ["max_fees", optional(valuesByToken)],
  createdAt: ["created_at", milliseconds],
  revokedAt: ["revoked_at", optional(milliseconds)],
  hash: ["hash", hexBytes(32)],
});

/** Returns whether any rule restricts the key's payments. */
export function hasPayoutRules({
  dailyLimits,
  approvalAbove,
  allowedAddresses,
  maxFees,
}: ApiKeySettings): boolean {
  return [dailyLimits, approvalAbove, allowedAddresses, maxFees].some((rule) => rule !== undefined);
}

/**
 * Returns whether a key's rules depend on its earlier payments, which is the case for daily limits and approval
 * thresholds.
 */
export function dependsOnHistory({ dailyLimits, approvalAbove }: ApiKeySettings): boolean {
  return dailyLimits !== undefined || approvalAbove !== undefined;
}

/** Checks that a key has no payout rules. @throws WalletServiceError `Forbidden` if it has any. */
export function requireUnrestricted(key: ApiKey, action: string): void {
  if (!hasPayoutRules(key)) return;
  throw new WalletServiceError("Forbidden", `API key ${key.id} has payout limits, so it may not ${action}`);
}

/**
 * Generates an API key of the form `mc_ID_SECRET`. `ID` is used to look up the key, and `SECRET` encodes 32 random
 * bytes.
 */
export function newSecret(): { readonly id: string; readonly secret: string } {
  const id = randomBytes(6).toString("hex");
  return { id, secret: `mc_${id}_${randomBytes(32).toString("base64url")}` };
}

/**
 * Extracts the id from an API key that a caller supplied. Returns undefined if the key is not in the expected format.
 */
export function idOfSecret(secret: string): string | undefined {
  return /^mc_([0-9a-f]{12})_/.exec(secret)?.[1];
}

/** Hashes a key for storage. Keys are random, so no salt or slow hash is needed. */
export function hashOfSecret(secret: string): Uint8Array {
  return hashOnce("sha256", secret, "buffer");
}

/** Compares a key with a stored hash in constant time. */
export function isSecretOf(secret: string, hash: Uint8Array): boolean {
  return timingSafeEqual(hashOfSecret(secret), hash);
}
