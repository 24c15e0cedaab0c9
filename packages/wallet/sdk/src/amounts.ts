import { SdkError } from "./error.ts";

/** Decimal places between the unit people write and the smallest unit of a token, by token id. */
const DECIMALS: ReadonlyMap<bigint, { readonly symbol: string; readonly decimals: number }> = new Map([
  [0n, { symbol: "MOB", decimals: 12 }],
  [1n, { symbol: "eUSD", decimals: 6 }],
]);

const U64_LIMIT = 1n << 64n;

function tokenFormat(tokenId: bigint): { readonly symbol: string; readonly decimals: number } {
  return DECIMALS.get(tokenId) ?? { symbol: `units of token ${tokenId}`, decimals: 0 };
}

/** Digits, thousands parted by spaces or by nothing, and decimals after a point. */
const NUMBER = /^(\d{1,3}(?: \d{3})+|\d+)(?:\.(\d+))?$/;

/**
 * Reads a decimal amount as people write it, `12.5`, and as `formatTokenAmount` does, `1 250.5 MOB`, into the token's
 * smallest unit (picoMOB for token 0). What could be meant in two ways is refused, such as `1,500`.
 *
 * @throws SdkError `AmountFormat` when it is no such number, is in another unit or has more places than the token,
 *   `AmountTooLarge` when it exceeds 2^64 - 1 smallest units.
 */
export function parseTokenAmount(text: string, tokenId = 0n): bigint {
  const { decimals, symbol } = tokenFormat(tokenId);
  const refusal = (reason: string) => new SdkError("AmountFormat", `"${text.slice(0, 50)}" ${reason}`);
  // Spaces of any width become plain ones, and so do digits.
  const plain = text
    .normalize("NFKC")
    .replace(/\p{Cf}/gu, "")
    .trim();
  const [number = ""] = /^[^\p{L}]*/u.exec(plain) ?? [];
  const unit = plain.slice(number.length);
  const match = NUMBER.exec(number.trimEnd());
  // Not 1e3 and 0x10.
  const hasUnit = /^$|^\p{L}{2}/u.test(unit);
  if (match === null || !hasUnit) throw refusal(explainNumber(hasUnit ? number.trimEnd() : plain));
  if (unit !== "" && unit.toLowerCase() !== symbol.toLowerCase()) {
    throw refusal(`is not in ${symbol}, and that is what is read here; write the number in ${symbol}`);
  }
  const [, whole = "", fraction = ""] = match;
  if (fraction.length > decimals) {
    throw refusal(`has ${fraction.length} decimal places; ${symbol} has ${decimals}`);
  }
  const value = BigInt(whole.replaceAll(" ", "") + fraction.padEnd(decimals, "0"));
  if (value >= U64_LIMIT) {
    throw new SdkError("AmountTooLarge", `"${text.slice(0, 50)}" exceeds what an output can hold`);
  }
  return value;
}

function explainNumber(number: string): string {
  if (/^[\d., '’_]*[,'’_][\d., '’_]*$/.test(number)) {
    return "can be read in more than one way; write decimals after a point, and thousands without a sign: 1500 or 1.5";
  }
  if (/^\d[\d .]*$/.test(number)) {
    return "has spaces or points in odd places; write it like 1500 or 1 500 or 1.5";
  }
  return "is not an amount; write a decimal number such as 12.5";
}

/** Writes an amount in the token's smallest unit as a decimal with its symbol: `12.5 MOB`. */
export function formatTokenAmount(value: bigint, tokenId = 0n): string {
  const { symbol, decimals } = tokenFormat(tokenId);
  const digits = value.toString().padStart(decimals + 1, "0");
  const whole = digits.slice(0, digits.length - decimals);
  const fraction = digits.slice(digits.length - decimals).replace(/0+$/, "");
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, " ");
  return `${grouped}${fraction === "" ? "" : `.${fraction}`} ${symbol}`;
}
