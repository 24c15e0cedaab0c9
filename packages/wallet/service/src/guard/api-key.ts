import { hash as hashOnce, randomBytes, timingSafeEqual } from "node:crypto";
import { hexBytes, list, optional, type Shape, struct, text, u32 } from "@mobilecoin-ts/documents";
import { WalletServiceError } from "../engine/error.ts";
import { milliseconds, oneOf, shortText, valuesByToken } from "../records/shapes.ts";

/**
 * What a caller has to be allowed: to look (`read`); to prepare a payment (`build`); to pay (`submit`); to handle the keys of accounts
 * (`export`); to approve what other API keys want to pay (`approve`); to handle API keys, webhooks and the audit log (`manage`).
 */
export type Scope = (typeof SCOPES)[number];
export const SCOPES = ["read", "build", "submit", "export", "approve", "manage"] as const;

/** What an API key may do, as an operator sets it. */
export interface ApiKeySettings {
  /** For people: who has the key. */
  readonly name: string;
  readonly scopes: readonly Scope[];
  /** Calls in a minute; as many as one likes unless given. */
  readonly callsPerMinute: number | undefined;
  /** Most that is paid in a day (UTC), by token id: nothing of tokens that are not named. No limits unless given. */
  readonly dailyLimits: ReadonlyMap<bigint, bigint> | undefined;
  /** Payments of more need another key's approval, by token id: all in tokens that are not named. None do unless given. */
  readonly approvalAbove: ReadonlyMap<bigint, bigint> | undefined;
  /** Whom the key may pay, beside the paying account itself, as printable codes; everybody unless given. */
  readonly allowedAddresses: readonly string[] | undefined;
  /** The highest fee of a transaction, by token id. For a key with any payout rule, the default is ten times the network's minimum. */
  readonly maxFees?: ReadonlyMap<bigint, bigint> | undefined;
}

export interface ApiKey extends ApiKeySettings {
  readonly id: string;
  /** Milliseconds since the Unix epoch. */
  readonly createdAt: number;
  readonly revokedAt: number | undefined;
}

export interface StoredApiKey extends ApiKey {
  /** SHA-256 of the key, 32 bytes. */
  readonly hash: Uint8Array;
}

const settingsFields = {
  name: ["name", shortText(100)],
  scopes: ["scopes", list(oneOf(...SCOPES))],
  callsPerMinute: ["calls_per_minute", optional(u32)],
  dailyLimits: ["daily_limits", optional(valuesByToken)],
  approvalAbove: ["approval_above", optional(valuesByToken)],
  allowedAddresses: ["allowed_addresses", optional(list(text))],
  maxFees: ["max_fees", optional(valuesByToken)],
} as const;

const keyFields = {
  id: ["id", shortText(100)],
  ...settingsFields,
  createdAt: ["created_at", milliseconds],
  revokedAt: ["revoked_at", optional(milliseconds)],
} as const;

export const apiKey: Shape<ApiKey> = struct<ApiKey>(keyFields);
export const storedApiKey: Shape<StoredApiKey> = struct<StoredApiKey>({
  ...keyFields,
  hash: ["hash", hexBytes(32)],
});

/** Whether there are payments that the key may not make by itself. */
export function hasPayoutRules({
  dailyLimits,
  approvalAbove,
  allowedAddresses,
  maxFees,
}: ApiKeySettings): boolean {
  return [dailyLimits, approvalAbove, allowedAddresses, maxFees].some((rule) => rule !== undefined);
}

/** Returns whether earlier payments determine what the key may pay. */
export function dependsOnHistory({ dailyLimits, approvalAbove }: ApiKeySettings): boolean {
  return dailyLimits !== undefined || approvalAbove !== undefined;
}

/** @throws WalletServiceError `Forbidden` if the key has payout rules. */
export function requireUnrestricted(key: ApiKey, action: string): void {
  if (!hasPayoutRules(key)) return;
  throw new WalletServiceError("Forbidden", `API key ${key.id} has payout limits, so it may not ${action}`);
}

/** A new key as its holder sends it: `mc_ID_SECRET`. By the id it is found, and what follows has 32 bytes of chance. */
export function newSecret(): { readonly id: string; readonly secret: string } {
  const id = randomBytes(6).toString("hex");
  return { id, secret: `mc_${id}_${randomBytes(32).toString("base64url")}` };
}

/** The id that a sent key names; undefined where it has another form. */
export function idOfSecret(secret: string): string | undefined {
  return /^mc_([0-9a-f]{12})_/.exec(secret)?.[1];
}

/** Keys are random, so that a plain hash keeps them. */
export function hashOfSecret(secret: string): Uint8Array {
  return hashOnce("sha256", secret, "buffer");
}

/** In a time that tells nothing of the key. */
export function isSecretOf(secret: string, hash: Uint8Array): boolean {
  return timingSafeEqual(hashOfSecret(secret), hash);
}
