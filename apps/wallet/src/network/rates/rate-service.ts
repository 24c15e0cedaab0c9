import { STORAGE_KEYS } from "../../browser/local-storage.ts";

/**
 * Returns the origin of the user's custom exchange rate source, such as `https://rates.example`, or an empty list if none is
 * set.
 */
export function rateServices(storage: Storage = localStorage): readonly string[] {
  const service = storage.getItem(STORAGE_KEYS.rates);
  return service === null ? [] : [service];
}

/** Sets the exchange rate source that the page may connect to after the next reload. */
export function chooseRateService(url: string | undefined, storage: Storage = localStorage): void {
  if (url === undefined) storage.removeItem(STORAGE_KEYS.rates);
  else storage.setItem(STORAGE_KEYS.rates, new URL(url).origin);
}
