import type { Language, Token } from "@mobilecoin-ts/ui";
import { readAmount } from "../../pay/amount/read-amount.ts";

/**
 * Parses the password threshold as the user types. A trailing separator is allowed, since `7.` may become `7.5`, and
 * zero means all payments. Returns undefined if the amount is invalid or ambiguous.
 */
export function readLimit(text: string, token: Token, language: Language): bigint | undefined {
  const read = readAmount(text.trim().replace(/[.,]$/, ""), token, language);
  if ("amount" in read) return read.amount;
  return read.problem === "nothing" ? 0n : undefined;
}
