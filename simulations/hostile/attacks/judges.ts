import type { RawAnswer } from "../pipeline.ts";

/** Returns a check that accepts only the given outcomes. */
export function only(...outcomes: readonly string[]) {
  return ({ outcome }: RawAnswer): string | undefined =>
    outcomes.includes(outcome) ? undefined : `expected ${outcomes.join(" or ")}, got ${outcome}`;
}

/**
 * Returns a check that the caller learned nothing: the call failed, returned no bytes, and had the expected status if
 * one is specified.
 */
export function gotNothing(due?: string) {
  return ({ outcome, body }: RawAnswer): string | undefined => {
    if (body.length > 0 || outcome === "grpc:0")
      return `an unauthenticated caller got ${body.length} bytes (${outcome})`;
    return due === undefined || outcome === due ? undefined : `expected ${due}, got ${outcome}`;
  };
}
