import { wallClock } from "@mobilecoin-ts/runtime";

/** The time after which a lease expires unless it is renewed, in milliseconds. */
export const LEASE_MS = 60_000n;

/** Returns the time for a lease, in milliseconds since the Unix epoch. */
export function readTime(): bigint {
  return BigInt(Math.floor(wallClock.now()));
}

/** Returns whether a lease has not expired. */
export function isCurrent({ renewedAt }: { readonly renewedAt: bigint }): boolean {
  // The wall clock may have been set back.
  return Math.abs(Number(readTime() - renewedAt)) < LEASE_MS;
}
