/**
 * An invoice's subaddress index is a keyed hash of its idempotency key, not a counter. A restored service therefore
 * cannot give a lost invoice's subaddress to another invoice, and repeating the request recreates the lost one.
 */
import { createHmac } from "node:crypto";
import { publicAddressCodec } from "@mobilecoin-ts/account";
import { type Codec, f, mapped, message } from "@mobilecoin-ts/wire";
import type { Deposit, InvoiceRecord } from "../engine.ts";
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

/** Returns the key of the invoice that a subaddress would belong to, or null if invoices never use its index. */
export function hashInvoice(
  tables: { hash(kind: string, ...values: readonly (string | bigint)[]): string },
  { accountId, subaddressIndex }: Pick<Deposit, "accountId" | "subaddressIndex">,
): string | null {
  return subaddressIndex >> INDEX_BITS === 1n ? tables.hash("invoice", accountId, subaddressIndex) : null;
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
  }),
  ({ value, tokenId, expiresAt, ...rest }) => ({
    ...rest,
    amount: { value, tokenId },
    expiresAt: Number(expiresAt),
  }),
  ({ amount, expiresAt, ...rest }) => ({ ...rest, ...amount, expiresAt: BigInt(expiresAt) }),
);
