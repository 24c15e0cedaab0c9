import { AccountError } from "./error.ts";

const U64_MAX = 2n ** 64n - 1n;

/** The index of an account's default address. */
export const DEFAULT_SUBADDRESS = 0n;
/** The index of the subaddress that receives change (2^64-2). */
export const CHANGE_SUBADDRESS = U64_MAX - 1n;
/** The index of the subaddress that holds the outputs that fund gift codes (2^64-3). */
export const GIFT_CODE_SUBADDRESS = U64_MAX - 2n;
/**
 * The index that means "no subaddress" (2^64-1). Key derivation works for it, but callers must not use it as an
 * address.
 */
export const INVALID_SUBADDRESS = U64_MAX;
/** The first reserved index (2^63). Never assign this or a higher index to a contact. */
export const FIRST_RESERVED_SUBADDRESS = 2n ** 63n;

/** Throws `IndexOutOfRange` unless `index` is a u64. */
export function requireSubaddressIndex(index: bigint): void {
  if (index < 0n || index > U64_MAX) {
    throw new AccountError("IndexOutOfRange", "the subaddress index must be from 0 to 2^64-1");
  }
}
