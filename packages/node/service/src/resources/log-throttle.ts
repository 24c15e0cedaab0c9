import { systemClock } from "@mobilecoin-ts/runtime";
import { RateLimiter } from "../server/rate-limiter.ts";

/** Returns a function that reports whether a problem should be logged, which is at most once a minute for each key. */
export function logThrottle(): (key: string) => boolean {
  const limiter = new RateLimiter(systemClock);
  return (key) => limiter.count(key, 1) === undefined;
}
