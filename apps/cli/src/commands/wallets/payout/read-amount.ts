import { formatDecimal } from "@mobilecoin-ts/documents/internal";
import { type Amount, parseTokenAmount, type Token } from "@mobilecoin-ts/sdk";
import { findUnit, type TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import { NEVER_CONVERTS, quoteCell, RowError } from "./row-problems.ts";

export type DecimalSeparator = "point" | "comma";

/** Matches a whole part and a fraction. Thousands are either all separated by the same character, or not separated. */
const FORMATS = {
  point: /^(?<whole>\d*|[1-9]\d{0,2}(?<group>[, '’])\d{3}(?:\k<group>\d{3})*)(?:\.(?<fraction>\d+))?$/,
  comma: /^(?<whole>\d*|[1-9]\d{0,2}(?<group>[. '’])\d{3}(?:\k<group>\d{3})*)(?:,(?<fraction>\d+))?$/,
} as const;

/** Returns the id of a token that is specified by its symbol or id. @throws RowError if the token is unknown. */
export function readToken(text: string, network: TokenSource): bigint {
  if (/^\d{1,20}$/.test(text) && BigInt(text) < 1n << 64n) return BigInt(text);
  const unit = findUnit(text, network);
  if (unit !== undefined) return unit.id;
  throw new RowError(
    `unknown token ${quoteCell(text)}; expected MOB, eUSD, a symbol that the network lists, or a token id, because ${NEVER_CONVERTS}`,
  );
}

/** Separates the number in an amount cell from a token symbol before or after it. */
export function splitUnit(cell: string): { readonly number: string; readonly unit: string } {
  // NFKC would turn a footnote mark into a digit, so that 1250¹ became 12501.
  const text = cell.replace(/\P{No}+/gu, (part) => part.normalize("NFKC"));
  const parts =
    /^(?<unit>\p{L}{2,}) ?(?<number>\P{L}+)$/u.exec(text) ??
    /^(?<number>\P{L}+?) ?(?<unit>\p{L}{2,})$/u.exec(text) ??
    /^(?<number>\P{L}+) (?<unit>\p{L}[\w.-]*)$/u.exec(text);
  return { number: parts?.groups?.number ?? text, unit: parts?.groups?.unit ?? "" };
}

/**
 * Reads a positive amount. Other rows never affect the reading, so an amount means the same after the file is extended.
 *
 * @throws RowError if the number is invalid or has two readings. SdkError if the token cannot represent it.
 */
export function readAmount(number: string, unit: Token, separator: DecimalSeparator | undefined): Amount {
  if (number === "") throw new RowError("the amount is missing");
  if (/\de[+-]?\d/i.test(number)) {
    throw new RowError(
      `the amount ${quoteCell(number)} is in scientific notation, which spreadsheets round; format the column as a number`,
    );
  }
  const formats = separator === undefined ? Object.values(FORMATS) : [FORMATS[separator]];
  const [first, second] = new Set(formats.flatMap((format) => readDecimal(number, format) ?? []));
  if (first === undefined) {
    const example = separator === "comma" ? "1250,50" : "1250.50";
    throw new RowError(
      `${quoteCell(number)} is not an amount; expected a positive number such as ${example}`,
    );
  }
  if (second !== undefined) {
    throw new RowError(
      `the amount ${quoteCell(number)} is ambiguous: it is ${first} with --decimal-separator point, and ${second} with --decimal-separator comma`,
    );
  }
  const value = parseTokenAmount(`${first} ${unit.symbol}`, unit.id, { tokens: [unit] });
  if (value === 0n) throw new RowError("the amount is 0; enter a higher amount, or delete the row");
  return { value, tokenId: unit.id };
}

/** Returns a number with a decimal point, and without thousands separators or trailing zeros. */
function readDecimal(number: string, format: RegExp): string | undefined {
  const { whole, fraction = "" } = format.exec(number)?.groups ?? {};
  if (whole === undefined) return undefined;
  return formatDecimal(BigInt(whole.replace(/\D/g, "") + fraction), { decimals: fraction.length });
}
