import type { RawAnswer } from "../pipeline.ts";

/** Returns a check that accepts only the given outcomes. */
export function only(...outcomes: readonly string[]) {
  return ({ outcome }: RawAnswer): string | undefined =>
    outcomes.includes(outcome) ? undefined : `expected ${outcomes.join(" or ")}, got ${outcome}`;
}

/**
 * Returns a check that a call revealed nothing to the caller. The call must fail and return no bytes. If `due` is set,
 * the call must also end with that status.
 */
export function gotNothing(due?: string) {
  return ({ outcome, body }: RawAnswer): string | undefined => {
    if (body.length > 0 || outcome === "grpc:0")
      return `an unauthenticated caller got ${body.length} bytes (${outcome})`;
    return due === undefined || outcome === due ? undefined : `expected ${due}, got ${outcome}`;
  };
}
