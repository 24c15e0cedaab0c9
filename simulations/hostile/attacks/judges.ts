import type { RawAnswer } from "../pipeline.ts";

/** Judges that nothing but these outcomes is an answer. */
export function only(...outcomes: readonly string[]) {
  return ({ outcome }: RawAnswer): string | undefined =>
    outcomes.includes(outcome) ? undefined : `answered ${outcome}, wanted ${outcomes.join(" or ")}`;
}

/** That a caller learned nothing: no success, no bytes, and the status that is due, if one alone is. */
export function gotNothing(due?: string) {
  return ({ outcome, body }: RawAnswer): string | undefined => {
    if (body.length > 0 || outcome === "grpc:0")
      return `an unauthenticated caller got ${body.length} bytes (${outcome})`;
    return due === undefined || outcome === due ? undefined : `answered ${outcome}, wanted ${due}`;
  };
}
