import type { Token } from "@mobilecoin-ts/sdk/worker";
import type { Language } from "@mobilecoin-ts/ui";
import { isFresh, type Rate } from "../../network/rates/rate.ts";
import { readAmount, typedAmount } from "./read-amount.ts";

/** The precision of a converted amount. More digits would be harder to check, and prices are not that exact. */
const SIGNIFICANT_DIGITS = 6;

/** Describes a fiat currency as the unit of an amount field. */
export function fiatUnit(currency: string): Token {
  const format = new Intl.NumberFormat("en", { style: "currency", currency });
  return { id: 0n, symbol: currency, decimals: format.resolvedOptions().maximumFractionDigits ?? 2 };
}

/**
 * Converts the text of a fiat amount to the text of a token amount. Returns an empty string if the text is not an
 * amount or the rate is not fresh.
 */
export function fiatToToken(text: string, rate: Rate, token: Token, language: Language): string {
  const unit = fiatUnit(rate.currency);
  const parsed = readAmount(text, unit, language);
  if (!("amount" in parsed) || !isFresh(rate)) return "";
  const units = (Number(parsed.amount) / rate.value) * 10 ** (token.decimals - unit.decimals);
  if (!Number.isFinite(units)) return "";
  const exact = BigInt(Math.round(units));
  const step = 10n ** BigInt(Math.max(0, exact.toString().length - SIGNIFICANT_DIGITS));
  return typedAmount(((exact + step / 2n) / step) * step, token, language);
}

/** Converts the text of a token amount to the text of a fiat amount. Returns an empty string if it is not an amount. */
export function tokenToFiat(text: string, rate: Rate, token: Token, language: Language): string {
  const unit = fiatUnit(rate.currency);
  const parsed = readAmount(text, token, language);
  if (!("amount" in parsed)) return "";
  const units = Number(parsed.amount) * rate.value * 10 ** (unit.decimals - token.decimals);
  if (!Number.isFinite(units)) return "";
  return typedAmount(BigInt(Math.round(units)), unit, language);
}
