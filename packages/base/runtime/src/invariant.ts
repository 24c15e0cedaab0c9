/**
 * An invariant is a rule that only a bug in this project can violate. Input from a peer, a caller or a store is rejected by
 * ordinary checks first. Assert before the new state is stored or sent, and never treat the error as a rejected input.
 */

class InvariantError extends Error {
  override readonly name = "InvariantError";
}

/**
 * Throws unless an invariant holds.
 *
 * @param invariant Completes the sentence "a change would violate the rule that".
 */
export function assertInvariant(holds: boolean, invariant: string): asserts holds {
  if (holds) return;
  throw new InvariantError(
    `internal error: a change would violate the rule that ${invariant}, so it was not made; report this bug`,
  );
}

/** Returns whether an error or its direct cause was thrown by `assertInvariant`. */
export function isInvariantError(error: unknown): boolean {
  return error instanceof InvariantError || (error instanceof Error && error.cause instanceof InvariantError);
}
