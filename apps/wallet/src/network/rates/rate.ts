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
