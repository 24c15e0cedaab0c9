import { parseDecimal } from "@mobilecoin-ts/documents/internal";
import type { Amount } from "@mobilecoin-ts/transaction";
import { SdkError, type SdkErrorData } from "./error.ts";
import { rejectExtraArguments } from "./known-fields.ts";
import type { Token } from "./network/network.ts";
import { readTokenId } from "./token-id.ts";
import {
  findToken,
  findUnit,
  getDefaultUnit,
  normalize,
  requireTokenSource,
  STANDARD_TOKENS,
  type TokenSource,
} from "./tokens.ts";

const U64_LIMIT = 1n << 64n;

/** Matches a decimal number. Spaces may separate the thousands, and one side of the decimal point may be empty. */
const NUMBER = /^(?=\.?\d)(\d{1,3}(?: \d{3})+|\d*)(?:\.(\d*))?$/;

/**
 * Parses an amount such as `12.5 MOB`, and returns its value in smallest units together with its token.
 *
 * It accepts the output of `formatAmount` for any non-negative amount, and typed numbers such as `.5 MOB` and `5. MOB`. It
 * rejects ambiguous input such as `1,500 MOB`.
 *
 * It never rounds, so `12.50000000 eUSD` is valid, but `12.50000001 eUSD` is not. It rejects negative numbers and
 * exponents, and ignores the case of a symbol. MOB has 12 decimal places, and eUSD has 6.
 *
 * A number without a symbol counts whole MOB, whole eUSD, or the smallest units of any other token. Those units can
 * also be written as `5 units of token 8192` on every network.
 *
 * @param text A decimal number, followed by a token's symbol.
 * @param tokenOrNetwork The expected token's id, with which the text may omit the symbol, or the network whose token
 * list names tokens other than MOB and eUSD.
 * @returns The amount, whose `value` is in picoMOB for MOB.
 * @throws `AmountFormat` if the text is not a decimal number, does not identify a token, is in a token other than the
 * expected one, or would need rounding.
 * @throws `AmountTooLarge` if the amount exceeds 2^64 - 1 smallest units.
 * @example
 * ```ts
 * import { parseAmount, testnet } from "@mobilecoin-ts/client";
 *
 * parseAmount("12.5 MOB"); // { value: 12_500_000_000_000n, tokenId: 0n }
 * parseAmount("2.5 FauxUSD", testnet); // { value: 2_500_000n, tokenId: 8192n }
 * parseAmount("9.99", 1n); // { value: 9_990_000n, tokenId: 1n }
 * ```
 */
export function parseAmount(
  text: string,
  tokenOrNetwork?:
    | bigint
    | {
        /** The tokens whose symbols the text may use, as in `Network.tokens`. */
        readonly tokens?: readonly Token[] | undefined;
      },
): Amount;
export function parseAmount(
  text: string,
  tokenOrNetwork?: Parameters<typeof parseAmount>[1],
  ...extra: unknown[]
): Amount {
  rejectExtraArguments("parseAmount(text, tokenOrNetwork)", extra);
  const [expected, network] =
    typeof tokenOrNetwork === "object" ? [undefined, tokenOrNetwork] : [tokenOrNetwork, undefined];
  requireTokenSource("parseAmount", network);
  const tokenId = expected === undefined ? findNamedToken(text, network) : readTokenId(expected);
  if (tokenId !== undefined) return { value: parseTokenAmount(text, tokenId, network), tokenId };
  throw new SdkError(
    "AmountFormat",
    `"${text.slice(0, 50)}" has no known token symbol; enter an amount such as 12.5 MOB or 9.99 eUSD`,
  );
}

/** Returns the id of the token whose symbol ends the text, if any. It does not validate the rest of the text. */
export function findNamedToken(text: string, network: TokenSource): bigint | undefined {
  const name = splitAmount(text).name.toLowerCase();
  const token =
    findUnit(name, network) ?? STANDARD_TOKENS.find(({ symbol }) => name.endsWith(symbol.toLowerCase()));
  return token?.id;
}

/** Splits an amount at its first letter, into the number and the name of its unit. */
function splitAmount(text: string): { readonly number: string; readonly name: string } {
  const plain = normalize(text);
  const [number = ""] = /^\P{L}*/u.exec(plain) ?? [];
  return { number, name: plain.slice(number.length) };
}

/**
 * Parses a decimal amount and returns it in the token's smallest unit (picoMOB for token 0).
 *
 * It accepts plain numbers such as `12.5` and the output of `formatTokenAmount`, such as `1 250.5 MOB`. It rejects
 * ambiguous input such as `1,500`. Prefer `parseAmount`, whose result cannot be mistaken for an amount of another
 * token.
 *
 * @param text A decimal number, optionally followed by the token's symbol.
 * @param tokenId The expected token. Defaults to 0 (MOB).
 * @param network The network whose symbols the text may use. It never affects a number without a symbol.
 * @returns The value in smallest units.
 * @throws `AmountFormat` if the text is not a decimal number, is in a different unit, or would need rounding.
 * @throws `AmountTooLarge` if the amount exceeds 2^64 - 1 smallest units.
 * @example
 * ```ts
 * import { parseTokenAmount } from "@mobilecoin-ts/client/worker";
 *
 * parseTokenAmount("12.5"); // 12_500_000_000_000n
 * parseTokenAmount("9.99 eUSD", 1n); // 9_990_000n
 * ```
 */
export function parseTokenAmount(
  text: string,
  tokenId = 0n,
  network?: {
    /** The tokens whose symbols the text may use, as in `Network.tokens`. */
    readonly tokens?: readonly Token[] | undefined;
  },
): bigint {
  requireTokenSource("parseTokenAmount", network);
  const formatError = (reason: string, data: SdkErrorData["AmountFormat"] = {}) =>
    new SdkError("AmountFormat", `"${text.slice(0, 50)}" ${reason}`, { data });
  const id = readTokenId(tokenId);
  const { number, name } = splitAmount(text);
  const unit = name === "" ? getDefaultUnit(id) : findUnit(name, network);
  const match = NUMBER.exec(number.trimEnd());
  // A unit needs two letters or a space before it, so that `1e3` and `0x10` are not read as numbers with a unit.
  const hasUnit = /^$|^\p{L}{2}/u.test(name) || number.endsWith(" ");
  if (match === null || !hasUnit)
    throw formatError(...explainNumber(hasUnit ? number.trimEnd() : number + name));
  const { symbol } = findToken(id, network) ?? getDefaultUnit(id);
  if (unit?.id !== id)
    throw formatError(`is not in ${symbol}; enter the amount in ${symbol}`, { expectedSymbol: symbol });
  const [, whole = "", fraction = ""] = match;
  const value = parseDecimal({ whole: whole.replaceAll(" ", ""), fraction }, unit);
  if (value === undefined) {
    const advice = unit.symbol === symbol ? "" : `; for whole tokens, write ${symbol} after the number`;
    throw formatError(
      `has ${fraction.length} decimal places, but ${unit.symbol} allows at most ${unit.decimals}${advice}`,
      { maxDecimals: unit.decimals },
    );
  }
  if (value >= U64_LIMIT) {
    throw new SdkError("AmountTooLarge", `"${text.slice(0, 50)}" exceeds the maximum amount of an output`);
  }
  return value;
}

function explainNumber(number: string): [message: string, data?: SdkErrorData["AmountFormat"]] {
  if (/^[\d., '’_]*[,'’_][\d., '’_]*$/.test(number)) {
    return [
      "is ambiguous; use a decimal point and no thousands separator, as in 1500 or 1.5",
      { reason: "separator" },
    ];
  }
  if (/^\d[\d .]*$/.test(number)) {
    return [
      "has misplaced spaces or decimal points; use a format such as 1500, 1 500 or 1.5",
      { reason: "separator" },
    ];
  }
  return ["is not an amount; enter a decimal number such as 12.5"];
}
