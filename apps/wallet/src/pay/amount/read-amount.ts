import { formatDecimal, parseDecimal } from "@mobilecoin-ts/documents/internal";
import type { Token } from "@mobilecoin-ts/sdk/worker";
import { locale } from "@mobilecoin-ts/ui/i18n";
import { toAsciiDigits } from "./digits.ts";

/** The result of parsing an amount that the user typed. */
export type ReadAmount =
  | { readonly amount: bigint }
  | { readonly problem: "empty" | "nothing" | "form" | "unit" | "places" | "tooLarge" }
  /** The input has two interpretations. `readings` holds an unambiguous form of each. */
  | { readonly problem: "ambiguous"; readonly readings: readonly string[] };

const ARABIC_DECIMAL = "\u066b";
const U64_LIMIT = 1n << 64n;

/**
 * Parses a typed or displayed amount into the token's smallest unit. Like the locale-independent `parseTokenAmount`, it
 * rejects ambiguous input, such as `1,500` in English or `1.500` in German.
 */
export function readAmount(
  text: string,
  { symbol, decimals }: Pick<Token, "symbol" | "decimals">,
  language: string,
): ReadAmount {
  // Normalize Unicode spaces and digits to ASCII. Superscripts stay, so that 10² is not read as 102.
  const plain = toAsciiDigits(text.replace(/\P{No}+/gu, (part) => part.normalize("NFKC")))
    // The Arabic thousands separator.
    .replaceAll("\u066c", " ")
    .replace(/\p{Cf}/gu, "")
    .trim();
  if (plain === "") return { problem: "empty" };
  const [before = ""] = /^[^\p{L}]*/u.exec(plain) ?? [];
  const unit = plain.slice(before.length);
  const readings = readingsOf(before.trimEnd());
  const [first] = readings;
  if (first === undefined) return { problem: "form" };
  if (unit !== "" && unit.toLowerCase() !== symbol.toLowerCase()) {
    // Report 1e3 and 0x10 as malformed numbers rather than wrong units.
    return { problem: /^\p{L}{2,}$/u.test(unit) ? "unit" : "form" };
  }
  const isLocal = ({ separator }: Reading) => separator === decimalSeparator(language);
  const reading = readings.length === 1 ? first : readings.find(isLocal);
  if (reading === undefined) {
    return { problem: "ambiguous", readings: readings.map((one) => formatReading(one, language)) };
  }
  const amount = parseDecimal(reading, { decimals });
  if (amount === undefined) return { problem: "places" };
  if (amount >= U64_LIMIT) return { problem: "tooLarge" };
  return amount === 0n ? { problem: "nothing" } : { amount };
}

/** Formats an amount for an input field, so that `readAmount` parses it back to the same value. */
export function typedAmount(amount: bigint, token: Pick<Token, "decimals">, language: string): string {
  return formatDecimal(amount, token).replace(".", decimalSeparator(language));
}

/** Returns the amount that `readAmount` finds, or undefined if the text has a problem. */
export function parseAmount(text: string, token: Token, language: string): bigint | undefined {
  const read = readAmount(text, token, language);
  return "amount" in read ? read.amount : undefined;
}

interface Reading {
  readonly whole: string;
  readonly fraction: string;
  /** The decimal separator. */
  readonly separator?: string | undefined;
}

/** Returns every number that a string could represent. Any separator other than the decimal one may group thousands. */
function readingsOf(number: string): readonly Reading[] {
  const readings = [".", ",", ARABIC_DECIMAL].flatMap((separator) => {
    const parts = number.split(separator);
    const [whole = "", fraction = ""] = parts;
    if (parts.length > 2 || !/^\d*$/.test(fraction)) return [];
    const isGrouped = /^[1-9]\d{0,2}([ '’.,])\d{3}(?:\1\d{3})*$/.test(whole);
    if (!isGrouped && !/^\d*$/.test(whole)) return [];
    if (whole + fraction === "") return [];
    return [
      { whole: whole.replace(/\D/g, ""), fraction, separator: parts.length === 2 ? separator : undefined },
    ];
  });
  return readings.filter(
    ({ whole, fraction }, i) =>
      !readings.slice(0, i).some((other) => other.whole === whole && other.fraction === fraction),
  );
}

/** Returns the decimal separator that amounts are displayed with. It depends on the region: Mexico uses a point. */
function decimalSeparator(language: string): string {
  const tag = locale.value.startsWith(`${language}-`) ? locale.value : language;
  return (0.5).toLocaleString(tag).includes(",") ? "," : ".";
}

function formatReading({ whole, fraction }: Reading, language: string): string {
  return typedAmount(BigInt(whole + fraction), { decimals: fraction.length }, language);
}
