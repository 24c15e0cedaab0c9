/**
 * An invoice's subaddress index is a keyed hash of its idempotency key, not a counter. A restored service therefore
 * cannot give a lost invoice's subaddress to another invoice, and repeating the request recreates the lost one.
 */
import { createHmac } from "node:crypto";
import { AccountKey, publicAddressCodec } from "@mobilecoin-ts/account";
import { type Codec, f, mapped, message } from "@mobilecoin-ts/wire";
import type { InvoiceRecord } from "../engine.ts";
import type { AccountKeys } from "../store/account-record.ts";

/** Invoices use the indices from 2^62 to 2^63-1, which fit a signed 64-bit column and are never assigned or reserved. */
const INDEX_BITS = 62n;

/** Derives an invoice's id and subaddress index. Stored invoices depend on this function, so it must not change. */
export function deriveInvoice(
  keys: AccountKeys,
  idempotencyKey: string,
): Pick<InvoiceRecord, "id" | "subaddressIndex"> {
  const digest = createHmac("sha256", keys.viewPrivateKey.toBytes())
    .update(`mobilecoin-ts invoice\0${idempotencyKey}`)
    .digest();
  return {
    id: digest.toString("hex", 0, 16),
    subaddressIndex: (1n << INDEX_BITS) | (digest.readBigUint64BE(16) >> (64n - INDEX_BITS)),
  };
}

interface Hasher {
  hash(kind: string, ...values: readonly (string | bigint | Uint8Array)[]): string;
}

/** Returns whether an index is in the range that invoices use. */
export function isInvoiceIndex(index: bigint): boolean {
  return index >> INDEX_BITS === 1n;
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

type StoredInvoice = Omit<InvoiceRecord, "amount" | "expiresAt"> &
  Record<"value" | "tokenId" | "expiresAt", bigint>;

export const invoiceRecordCodec: Codec<InvoiceRecord> = mapped(
  message<StoredInvoice>("Invoice", {
    id: f.string(1),
    accountId: f.string(2),
    idempotencyKey: f.string(3),
    subaddressIndex: f.uint64(4),
    address: f.message(5, publicAddressCodec),
    value: f.uint64(6),
    tokenId: f.uint64(7),
    expiresAt: f.uint64(8),
    reference: f.string(9),
    firstBlockIndex: f.uint64(10),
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
}

export const logicalClockCodec: Codec<LogicalClock> = mapped(
  message<Record<keyof LogicalClock, bigint>>("LogicalClock", { offset: f.uint64(1), horizon: f.uint64(2) }),
  ({ offset, horizon }) => ({ offset: Number(offset), horizon: Number(horizon) }),
  ({ offset, horizon }) => ({ offset: BigInt(offset), horizon: BigInt(horizon) }),
);
