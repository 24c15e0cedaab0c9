/**
 * The preset price source, CoinGecko's keyless API: https://docs.coingecko.com/reference/simple-price. It does not
 * guarantee CORS headers, and a failed request shows no new price.
 */
import type { RateSource } from "./rate.ts";

export const PRESET_NAME = "CoinGecko";
export const PRESET_ENDPOINT = "https://api.coingecko.com/api/v3/simple/price";
const COIN_ID = "mobilecoin";

/** The path to the time of the price's last update, in Unix seconds. */
export const PRESET_UPDATED_PATH: readonly string[] = [COIN_ID, "last_updated_at"];

/** The circulating currencies in CoinGecko's `simple/supported_vs_currencies`, each with the regions that use it. */
const REGIONS: Readonly<Record<string, string>> = {
  ...{ AED: "AE", ARS: "AR", AUD: "AU", BDT: "BD", BHD: "BH", BMD: "BM", BRL: "BR", CAD: "CA", CHF: "CH LI" },
  ...{ CLP: "CL", CNY: "CN", CZK: "CZ", DKK: "DK", GBP: "GB", GEL: "GE", HKD: "HK", HUF: "HU", IDR: "ID" },
  ...{ ILS: "IL", INR: "IN", JPY: "JP", KRW: "KR", KWD: "KW", LKR: "LK", MMK: "MM", MXN: "MX", MYR: "MY" },
  ...{ NGN: "NG", NOK: "NO", NZD: "NZ", PHP: "PH", PKR: "PK", PLN: "PL", RUB: "RU", SAR: "SA", SEK: "SE" },
  ...{ SGD: "SG", THB: "TH", TRY: "TR", TWD: "TW", UAH: "UA", USD: "US", VND: "VN", ZAR: "ZA" },
  EUR: "AD AT BE BG CY DE EE ES FI FR GR HR IE IT LT LU LV MC ME MT NL PT SI SK SM VA XK",
};

export const PRESET_CURRENCIES: readonly string[] = Object.keys(REGIONS).toSorted();

/** Returns the preset source for one of `PRESET_CURRENCIES`. */
export function presetSource(currency: string): RateSource {
  const code = currency.toLowerCase();
  return {
    url: `${PRESET_ENDPOINT}?ids=${COIN_ID}&vs_currencies=${code}&include_last_updated_at=true`,
    path: [COIN_ID, code],
    currency,
  };
}

export function isPreset({ url, currency }: RateSource): boolean {
  return url === presetSource(currency).url;
}

/** Returns the preset currency of a locale's region, or US dollars if there is none. */
export function defaultCurrency(locale: string): string {
  try {
    const { region = "" } = new Intl.Locale(locale).maximize();
    return PRESET_CURRENCIES.find((code) => REGIONS[code]?.split(" ").includes(region)) ?? "USD";
  } catch {
    // Some browsers report POSIX locale names, such as `C`.
    return "USD";
  }
}
