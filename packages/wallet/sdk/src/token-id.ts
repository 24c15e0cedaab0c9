import { SdkError } from "./error.ts";

/** Returns the token id that a bigint, a whole number or a string of digits stands for, or undefined for any other value. */
export function findTokenId(value: unknown): bigint | undefined {
  const isNumber = typeof value === "number" && Number.isSafeInteger(value);
  const isDigits = typeof value === "string" && /^\d{1,20}$/.test(value);
  const id = isNumber || isDigits ? BigInt(value) : value;
  return typeof id === "bigint" && BigInt.asUintN(64, id) === id ? id : undefined;
}

/**
 * Returns a caller's token id, which defaults to 0 (MOB). JSON and databases store ids as numbers or strings.
 *
 * @throws SdkError `InvalidPayment`.
 */
export function readTokenId(value: unknown): bigint {
  const id = findTokenId(value ?? 0n);
  if (id !== undefined) return id;
  throw new SdkError(
    "InvalidPayment",
    `expected tokenId to be an unsigned 64-bit integer, such as 0n for MOB or 1n for eUSD, got an invalid ${typeof value}`,
  );
}
