import { KEPT } from "../device-store.ts";

/**
 * Returns the origin of the user's exchange rate source, such as `https://rates.example`, or an empty list if none is
 * set.
 */
export function rateServices(storage: Storage = localStorage): readonly string[] {
  const service = storage.getItem(KEPT.rates);
  return service === null ? [] : [service];
}

/** Sets the exchange rate source that the page may connect to after the next reload. */
export function chooseRateService(url: string | undefined, storage: Storage = localStorage): void {
  if (url === undefined) storage.removeItem(KEPT.rates);
  else storage.setItem(KEPT.rates, new URL(url).origin);
}
