/** A JSON endpoint, and the location of the price of one MOB in its response. */
export interface RateSource {
  readonly url: string;
  /** The keys leading to the price, such as `["mobilecoin", "eur"]`. */
  readonly path: readonly string[];
  /** An ISO 4217 code such as `EUR`. Empty until the user selects a value from the response. */
  readonly currency: string;
}

/** The price of one MOB at a point in time. */
export interface Rate {
  readonly value: number;
  /** The ISO 4217 currency code. */
  readonly currency: string;
  /** When the source last updated the price, or when it was fetched if the source does not report that. */
  readonly at: Date;
}

/** The maximum age of a price that determines how much is sent, in milliseconds. */
export const FRESH_MS: number = 15 * 60_000;

/** Returns whether a rate is recent enough to convert an amount that the user enters. */
export function isFresh({ at }: Rate): boolean {
  // The age is negative if the clock has been set back.
  return Math.abs(Date.now() - at.getTime()) < FRESH_MS;
}
