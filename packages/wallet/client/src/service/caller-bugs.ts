/**
 * Distinguishes an amount or a recipient that a bug in the caller produced from one that a customer mistyped. `settle` cancels
 * a mistyped withdrawal permanently, but the same key must still be able to pay after a bug is fixed.
 */
import { parseAmount } from "@mobilecoin-ts/sdk/internal/values";

/** Matches an object, JSON, a function, or a placeholder that was not replaced. */
const CODE = /[[{]|=>/;

/** Matches blank text, and the text of a missing value. Shorter words can be part of a Base58 address. */
const MISSING_RECIPIENT = /^\s*$|undefined|null|\b(NULL|None|nil|NaN|Infinity|true|false)\b/;

/** The amounts that a template literal produces from the wrong value. */
const SYMPTOMS: readonly RegExp[] = [
  /undefined|null|NaN|Infinity|∞|true|false/,
  CODE,
  // A number below 1e-6, or from 1e21.
  /\de[+-]?\d/i,
  // A missing number, as in " MOB".
  /^\s*\p{L}*\s*$/u,
  // A symbol after an amount that already had one.
  /(\p{L}{3}) \1$/u,
];

/** The number of digits from which a fraction shows the rounding of floating-point arithmetic, as in 0.1 + 0.2. */
const FLOAT_DIGITS = 16;

/** Returns whether a recipient is invalid in a way that shows a bug in the caller. */
export function isRecipientBug(recipient: unknown): boolean {
  return typeof recipient !== "string" || MISSING_RECIPIENT.test(recipient) || CODE.test(recipient);
}

/** Returns whether an amount is invalid in a way that shows a bug in the caller. */
export function isAmountBug(amount: unknown): boolean {
  if (typeof amount === "object" && amount !== null)
    return !("value" in amount && /^-?\d+$/.test(String(amount.value)));
  const text = String(amount);
  return (SYMPTOMS.some((symptom) => symptom.test(text)) || hasRoundingError(text)) && !isValid(text);
}

function hasRoundingError(text: string): boolean {
  const [number = ""] = /\d+\.\d+/.exec(text) ?? [];
  const digits = number.replace(/^[0.]+|\./g, "");
  return digits.length >= FLOAT_DIGITS && String(Number(number)) === number;
}

function isValid(text: string): boolean {
  try {
    parseAmount(text);
    return true;
  } catch {
    // The caller reports the amount.
    return false;
  }
}
