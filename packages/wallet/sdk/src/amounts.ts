import type { Amount } from "@mobilecoin-ts/transaction";
import { SdkError } from "./error.ts";

/** The symbol and the number of decimal places of each token, by token id. */
const DECIMALS: ReadonlyMap<bigint, { readonly symbol: string; readonly decimals: number }> = new Map([
  [0n, { symbol: "MOB", decimals: 12 }],
  [1n, { symbol: "eUSD", decimals: 6 }],
]);

const U64_LIMIT = 1n << 64n;

export function tokenFormat(tokenId: bigint): { readonly symbol: string; readonly decimals: number } {
  return DECIMALS.get(tokenId) ?? { symbol: `units of token ${tokenId}`, decimals: 0 };
}

/** Matches a decimal number. Spaces may separate the thousands, and the fractional part is optional. */
const NUMBER = /^(\d{1,3}(?: \d{3})+|\d+)(?:\.(\d+))?$/;

/**
 * Parses an amount such as `12.5 MOB`, and returns its value in smallest units together with its token. It accepts the
 * output of `formatAmount` for any non-negative amount, and rejects ambiguous input such as `1,500 MOB`.
 *
 * @param tokenId The expected token. If it is set, the text may omit the symbol.
 * @throws SdkError `AmountFormat` if the text is not a decimal number, does not identify a token, is in a token other
 * than `tokenId`, or has too many decimal places. `AmountTooLarge` if the amount exceeds 2^64 - 1 smallest units.
 * @example
 * ```ts
 * import { parseAmount } from "mobilecoin-ts/sdk";
 *
 * parseAmount("12.5 MOB"); // { value: 12_500_000_000_000n, tokenId: 0n }
 * parseAmount("9.99", 1n); // { value: 9_990_000n, tokenId: 1n }
 * ```
 */
export function parseAmount(text: string, tokenId: bigint = findToken(text)): Amount {
  return { value: parseTokenAmount(text, tokenId), tokenId };
}

function findToken(text: string): bigint {
  const plain = normalize(text).toLowerCase();
  for (const [tokenId, { symbol }] of DECIMALS) if (plain.endsWith(symbol.toLowerCase())) return tokenId;
  const id = /units of token (\d+)$/.exec(plain)?.[1];
  if (id !== undefined && BigInt(id) < U64_LIMIT) return BigInt(id);
  throw new SdkError(
    "AmountFormat",
    `"${text.slice(0, 50)}" has no known token symbol; enter an amount such as 12.5 MOB or 9.99 eUSD`,
  );
}

/**
 * Converts typographic spaces and full-width digits to ASCII, and removes invisible characters. Superscripts and similar
 * signs stay as they are, so that `10²` is not read as 102.
 */
function normalize(text: string): string {
  return text
    .replace(/\P{No}+/gu, (part) => part.normalize("NFKC"))
    .replace(/\p{Cf}/gu, "")
    .trim();
}

/**
 * Formats an amount as a decimal number followed by its token's symbol. It also accepts an object with `amount` and
 * `tokenId` fields, such as a payment or a quote.
 *
 * @example
 * ```ts
 * import { formatAmount } from "mobilecoin-ts/sdk";
 *
 * formatAmount({ value: 9_990_000n, tokenId: 1n }); // "9.99 eUSD"
 * ```
 */
export function formatAmount(amount: Amount | { readonly amount: bigint; readonly tokenId: bigint }): string {
  const value = "value" in amount ? amount.value : amount.amount;
  return value < 0n
    ? `-${formatTokenAmount(-value, amount.tokenId)}`
    : formatTokenAmount(value, amount.tokenId);
}

/**
 * Parses a decimal amount and returns it in the token's smallest unit (picoMOB for token 0). It accepts plain numbers
 * such as `12.5` and the output of `formatTokenAmount`, such as `1 250.5 MOB`. It rejects ambiguous input such as
 * `1,500`. Prefer `parseAmount`, whose result cannot be mistaken for an amount of another token.
 *
 * @throws SdkError `AmountFormat` if the text is not a decimal number, is in a different unit, or has more decimal
 * places than the token. `AmountTooLarge` if the amount exceeds 2^64 - 1 smallest units.
 * @example
 * ```ts
 * import { parseTokenAmount } from "mobilecoin-ts/sdk";
 *
 * parseTokenAmount("12.5"); // 12_500_000_000_000n
 * parseTokenAmount("9.99 eUSD", 1n); // 9_990_000n
 * ```
 */
export function parseTokenAmount(text: string, tokenId = 0n): bigint {
  const { decimals, symbol } = tokenFormat(tokenId);
  const formatError = (reason: string) => new SdkError("AmountFormat", `"${text.slice(0, 50)}" ${reason}`);
  const plain = normalize(text);
  const [number = ""] = /^[^\p{L}]*/u.exec(plain) ?? [];
  const unit = plain.slice(number.length);
  const match = NUMBER.exec(number.trimEnd());
  // A unit must start with at least two letters, so that `1e3` and `0x10` are not read as numbers with a unit.
  const hasUnit = /^$|^\p{L}{2}/u.test(unit);
  if (match === null || !hasUnit) throw formatError(explainNumber(hasUnit ? number.trimEnd() : plain));
  if (unit !== "" && unit.toLowerCase() !== symbol.toLowerCase()) {
    throw formatError(`is not in ${symbol}; enter the amount in ${symbol}`);
  }
  const [, whole = "", fraction = ""] = match;
  if (fraction.length > decimals) {
    throw formatError(`has ${fraction.length} decimal places, but ${symbol} allows at most ${decimals}`);
  }
  const value = BigInt(whole.replaceAll(" ", "") + fraction.padEnd(decimals, "0"));
  if (value >= U64_LIMIT) {
    throw new SdkError("AmountTooLarge", `"${text.slice(0, 50)}" exceeds the maximum amount of an output`);
  }
  return value;
}

function explainNumber(number: string): string {
  if (/^[\d., '’_]*[,'’_][\d., '’_]*$/.test(number)) {
    return "is ambiguous; use a decimal point and no thousands separator, as in 1500 or 1.5";
  }
  if (/^\d[\d .]*$/.test(number)) {
    return "has misplaced spaces or decimal points; use a format such as 1500, 1 500 or 1.5";
  }
  return "is not an amount; enter a decimal number such as 12.5";
}

/**
 * Formats an amount in the token's smallest unit as a decimal number followed by the token's symbol. Prefer
 * `formatAmount`, which does not assume a token.
 *
 * @example
 * ```ts
 * import { formatTokenAmount } from "mobilecoin-ts/sdk";
 *
 * formatTokenAmount(1_250_500_000_000_000n); // "1 250.5 MOB"
 * formatTokenAmount(9_990_000n, 1n); // "9.99 eUSD"
 * ```
 */
export function formatTokenAmount(value: bigint, tokenId = 0n): string {
  const { symbol, decimals } = tokenFormat(tokenId);
  const digits = value.toString().padStart(decimals + 1, "0");
  const whole = digits.slice(0, digits.length - decimals);
  const fraction = digits.slice(digits.length - decimals).replace(/0+$/, "");
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, " ");
  return `${grouped}${fraction === "" ? "" : `.${fraction}`} ${symbol}`;
}
