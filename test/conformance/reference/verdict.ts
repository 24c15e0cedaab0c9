import { expect } from "vitest";

/** A row's expected result. `errors` lists the error codes, outermost first, or is null on success. */
export interface VerdictRow {
  readonly errors: readonly string[] | null;
}

/** Returns the codes of an error and its causes, outermost first. */
export function codesOf(error: unknown): string[] {
  if (!(error instanceof Error) || !("code" in error)) return [];
  return [String(error.code), ...codesOf(error.cause)];
}

/** Runs `attempt` and checks its outcome against the row. Returns its result, or undefined if it threw. */
export function expectVerdict<T>({ errors }: VerdictRow, attempt: () => T): T | undefined {
  let refused: string[] | null = null;
  let result: T | undefined;
  try {
    result = attempt();
  } catch (error) {
    refused = codesOf(error);
    if (refused.length === 0) throw error;
  }
  // The last expected error can have further causes.
  expect(errors === null ? refused : (refused?.slice(0, errors.length) ?? null)).toEqual(errors);
  return result;
}
