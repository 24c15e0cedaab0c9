import { locale } from "@mobilecoin-ts/ui/i18n";
import type { Rate } from "../network/rates/rate.ts";

/** The number of smallest units in one MOB. */
const MOB = 10 ** 12;

/** Formats the approximate value of a MOB amount in the rate's currency. */
export function fiatTextOf(
  value: bigint,
  { value: price, currency }: Pick<Rate, "value" | "currency">,
): string {
  const fiat = (Number(value) / MOB) * price;
  const format = new Intl.NumberFormat(locale.value, {
    style: "currency",
    currency,
    // Use significant digits for small values, so that 0.0841 is not rounded to eight cents.
    ...(Math.abs(fiat) < 0.1 && fiat !== 0
      ? { maximumSignificantDigits: 2 }
      : Math.abs(fiat) >= 1000
        ? { maximumFractionDigits: 0 }
        : {}),
  });
  return format.format(fiat);
}

/** Returns whether `code` is an ISO 4217 currency that this browser can format. */
export function isCurrency(code: string): boolean {
  return /^[A-Z]{3}$/.test(code) && Intl.supportedValuesOf("currency").includes(code);
}

/** Returns the currency named in the path to a price, if any. */
export function currencyIn(path: readonly string[]): string | undefined {
  const codes = path.flatMap((name) => name.toUpperCase().match(/[A-Z]{3}/g) ?? []);
  return codes.findLast(isCurrency);
}
