/**
 * A network's token list only adds symbols. It cannot change MOB, eUSD or the unit of a number without a symbol, so an
 * amount that is valid without a list has the same value with every list.
 *
 * An entry is ignored if it shares its id or symbol with MOB, eUSD or another entry, or if its symbol is invalid. A
 * valid symbol starts with a letter, and consists of ASCII letters and digits, which a single `.`, `_` or `-` may
 * separate.
 */

import { isObject, requireKnownFields } from "./known-fields.ts";
import type { Token } from "./network/network.ts";

/** A network or a connection, if there is one. */
export type TokenSource = { readonly tokens?: readonly Token[] | undefined } | undefined;

export const STANDARD_TOKENS: readonly Token[] = [
  { id: 0n, symbol: "MOB", decimals: 12 },
  { id: 1n, symbol: "eUSD", decimals: 6 },
];

/** Excludes symbols that could be part of a number, be a spreadsheet formula, or imitate MOB in another script. */
const SYMBOL = /^[a-z](?:[._-]?[a-z\d])*$/i;

/** Returns the unit of a number without a symbol: whole MOB or eUSD, or the smallest unit of any other token. */
export function getDefaultUnit(id: bigint): Token {
  return findToken(id, undefined) ?? { id, symbol: `units of token ${id}`, decimals: 0 };
}

/** Returns a token's symbol and decimals, or undefined if it has no usable symbol. */
export function findToken(id: bigint, network: TokenSource): Token | undefined {
  return listTokens(network).find((token) => token.id === id);
}

/** Returns the unit with a name such as `eUSD` or `units of token 5`, in any letter case. */
export function findUnit(text: string, network: TokenSource): Token | undefined {
  const name = normalize(text);
  const id = /^units of token (\d{1,20})$/i.exec(name)?.[1];
  const units =
    id !== undefined && BigInt(id) < 1n << 64n ? [getDefaultUnit(BigInt(id))] : listTokens(network);
  return units.find((unit) => hasSymbol(unit, name));
}

/** Returns MOB, eUSD, and each listed token that has a valid symbol and shares neither its id nor its symbol. */
function listTokens(network: TokenSource): readonly Token[] {
  const listed = network?.tokens ?? [];
  const countMatches = (tokens: readonly Token[], { id, symbol }: Token) =>
    tokens.filter((other) => other.id === id || hasSymbol(other, symbol)).length;
  const added = listed
    .filter((token) => SYMBOL.test(token.symbol))
    .filter((token) => countMatches(STANDARD_TOKENS, token) === 0 && countMatches(listed, token) === 1);
  return [...STANDARD_TOKENS, ...added];
}

function hasSymbol({ symbol }: Token, name: string): boolean {
  return symbol.toLowerCase() === name.toLowerCase();
}

/**
 * Converts typographic spaces and full-width digits to ASCII, and removes invisible characters. Superscripts and similar
 * signs stay as they are, so that `10²` is not read as 102.
 */
export function normalize(text: string): string {
  return text
    .replace(/\P{No}+/gu, (part) => part.normalize("NFKC"))
    .replace(/\p{Cf}/gu, "")
    .trim();
}

/** @throws TypeError unless the value is omitted, a network description, a connection or an object such as `{ tokens }`. */
export function requireTokenSource(call: string, source: unknown): void {
  const isNetwork = isObject(source) && ("tokens" in source || "networkState" in source);
  if (!isNetwork) requireKnownFields(call, source ?? undefined, "the network", ["tokens"]);
}
