import type { RateSource } from "../session/index.ts";
import { messages } from "./messages.ts";

/** Returns the status of the price source. A custom source has no currency until the user has selected its price. */
export function describeRates(source: RateSource | undefined): string {
  if (source === undefined) return messages.ratesOff;
  const { host } = new URL(source.url);
  return source.currency === "" ? messages.ratesUnfinished(host) : messages.ratesFrom(source.currency, host);
}
