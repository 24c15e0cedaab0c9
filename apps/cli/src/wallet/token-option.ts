import { UserError } from "@mobilecoin-ts/operations";
import { parseTokenAmount, type Token } from "@mobilecoin-ts/sdk";
import { findUnit, getDefaultUnit, type TokenSource } from "@mobilecoin-ts/sdk/internal/values";

/**
 * Returns the token that `--token` selects, as the unit for numbers without a symbol.
 *
 * @throws UserError if the network does not list the symbol.
 */
export function resolveToken(option: bigint | string | undefined, network: TokenSource): Token | undefined {
  if (option === undefined) return undefined;
  const unit = typeof option === "bigint" ? getDefaultUnit(option) : findUnit(option, network);
  if (unit !== undefined) return unit;
  throw new UserError(`unknown token "${option}"`, {
    advice:
      "pass MOB, eUSD, a symbol that the network lists, or a token id to --token; this command sent nothing",
    exitCode: 2,
  });
}

/**
 * Parses an option's amount. If `--token` has selected the token, a number without a symbol counts that unit.
 * Throws the same errors as `parseTokenAmount`.
 */
export function parseAmountOption(
  text: string,
  tokenId: bigint,
  selected: Token | undefined,
  network: TokenSource,
): bigint {
  const changesUnit = selected?.id === tokenId && selected.decimals !== getDefaultUnit(tokenId).decimals;
  const hasSymbol = /\p{L}/u.test(text);
  return parseTokenAmount(changesUnit && !hasSymbol ? `${text} ${selected.symbol}` : text, tokenId, network);
}
