/**
 * An invoice's subaddress index is a keyed hash of its idempotency key, not a counter. A restored service therefore
 * cannot give a lost invoice's subaddress to another invoice, and repeating the request recreates the lost one.
 */

import { createHmac } from "node:crypto";
import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { type Codec, f, mapped, message } from "@mobilecoin-ts/wire";
import type { InvoiceRecord } from "../engine.ts";
import { accountIdOf } from "../txo-id.ts";
import type { AccountKeys } from "./account-record.ts";
import { storedAddressCodec } from "./stored-address.ts";

/** Invoices use the indices from 2^62 to 2^63-1, which fit a signed 64-bit column and are never assigned or reserved. */
const INDEX_BITS = 62n;

/**
 * Derives an invoice's id and subaddress index. Stored invoices depend on this function, so it must not change.
 *
 * The id depends on the address, because an account with other Fog settings may not receive a lost invoice's payments,
 * and must not serve its checkout page. The index does not, so that the keys alone suffice to find the funds.
 */
export function deriveInvoice(
  { keys, mainAddress }: { readonly keys: AccountKeys; readonly mainAddress: PublicAddress },
  idempotencyKey: string,
): Pick<InvoiceRecord, "id" | "subaddressIndex"> {
  const digest = createHmac("sha256", keys.viewPrivateKey.toBytes())
    .update(`mobilecoin-ts invoice\0${idempotencyKey}`)
    .digest();
  return {
    id: createHmac("sha256", digest).update(accountIdOf(mainAddress)).digest("hex").slice(0, 32),
    subaddressIndex: (1n << INDEX_BITS) | (digest.readBigUint64BE(16) >> (64n - INDEX_BITS)),
  };
}

interface Hasher {
  hash(kind: string, ...values: readonly (string | bigint | Uint8Array)[]): string;
}

/** Identifies the keys that own invoices. Unlike an account's id, it does not depend on Fog settings or a migration. */
export function hashInvoiceOwner(tables: Hasher, keys: AccountKeys): string {
  const { viewPrivateKey, spendPublicKey } = keys instanceof AccountKey ? keys.viewAccountKey() : keys;
  return tables.hash("invoice owner", viewPrivateKey.toBytes(), spendPublicKey.encode());
}

/** Returns the value that links deposits to the invoice of a subaddress. `owner` is from `hashInvoiceOwner`. */
export function hashInvoice(tables: Hasher, owner: string, subaddressIndex: bigint): string {
  return tables.hash("invoice", owner, subaddressIndex);
}

/** Returns the time at which an invoice expires or was cancelled, in Unix seconds. */
export function findEndTime({ expiresAt, cancelledAt = expiresAt }: InvoiceRecord): number {
  return Math.min(expiresAt, cancelledAt);
}

/** The latest expiry, in the year 2106. The limit also rejects a time in milliseconds. */
export const MAX_EXPIRY = 2 ** 32 - 1;

type StoredInvoice = Omit<InvoiceRecord, "amount" | "expiresAt"> &
  Record<"value" | "tokenId" | "expiresAt", bigint>;

export const invoiceRecordCodec: Codec<InvoiceRecord> = mapped(
  message<StoredInvoice>("Invoice", {
    id: f.string(1),
    accountId: f.string(2),
    idempotencyKey: f.string(3),
    subaddressIndex: f.uint64(4),
    address: f.message(5, storedAddressCodec),
    value: f.uint64(6),
    tokenId: f.uint64(7),
    expiresAt: f.uint64(8),
    reference: f.string(9),
    firstBlockIndex: f.uint64(10),
    expiresIn: f.uint32(11, { optional: true }),
    returnUrl: f.string(12, { optional: true }),
    cancelledAt: f.uint32(13, { optional: true }),
    isRetired: f.bool(14, { optional: true }),
    isDropped: f.bool(15, { optional: true }),
  }),
  ({ value, tokenId, expiresAt, ...rest }) => ({
    ...rest,
    amount: { value, tokenId },
    expiresAt: Number(expiresAt),
  }),
  ({ amount, expiresAt, ...rest }) => ({ ...rest, ...amount, expiresAt: BigInt(expiresAt) }),
);

/** The state of the clock by which `ExpiryOrder` orders invoices, in seconds. */
export interface LogicalClock {
  readonly offset: number;
  /** The latest logical time that a position depends on. The logical clock never goes back past it. */
  readonly horizon: number;
  /** A random id for each time that a service has opened the store. */
  readonly branches: readonly number[];
}

export const logicalClockCodec: Codec<LogicalClock> = mapped(
  message<{ offset: bigint; horizon: bigint; branches: readonly bigint[] }>("LogicalClock", {
    offset: f.uint64(1),
    horizon: f.uint64(2),
    branches: f.packedUint64(3),
  }),
  (stored) => ({
    offset: Number(stored.offset),
    horizon: Number(stored.horizon),
    branches: stored.branches.map(Number),
  }),
  (clock) => ({
    offset: BigInt(clock.offset),
    horizon: BigInt(clock.horizon),
    branches: clock.branches.map(BigInt),
  }),
);
