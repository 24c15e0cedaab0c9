import type { Attempt, AttemptSummary } from "./attempt.ts";

/** The maximum number of replaced attempts that a payment remembers. */
const MAX_REPLACED = 64;

/**
 * Returns all of a payment's attempts, oldest first, after its current attempts have changed.
 *
 * @param wasPending Whether the payment was pending before the change, so that a node may have its transactions.
 */
export function recordAttempts(
  all: readonly AttemptSummary[],
  before: readonly Attempt[],
  after: readonly Attempt[],
  wasPending: boolean,
): readonly AttemptSummary[] {
  const attempts = new Map(all.map((attempt) => [attempt.id, attempt]));
  const isIn = (list: readonly Attempt[], id: string) => list.some((attempt) => attempt.id === id);
  for (const { built: _, ...attempt } of before) {
    // A transaction that could land and has never left the wallet must not be obtainable once it is replaced.
    const isDeleted = !wasPending && !attempt.isExposed && attempt.failure === undefined;
    attempts.set(attempt.id, { ...attempt, isDeleted });
  }
  for (const { built: _, ...attempt } of after) {
    // Signing changes an attempt's id. An identical rebuild keeps the id, but is the newest attempt again.
    if (!isIn(before, attempt.id)) attempts.delete(attempt.unsignedId ?? attempt.id);
    attempts.set(attempt.id, attempt);
  }
  // Deleted attempts are forgotten first, because no one has their transactions.
  const replaced = [...attempts.values()]
    .filter(({ id }) => !isIn(after, id))
    .sort((a, b) => Number(b.isDeleted) - Number(a.isDeleted));
  for (const { id } of replaced.slice(0, -MAX_REPLACED)) attempts.delete(id);
  return [...attempts.values()];
}
