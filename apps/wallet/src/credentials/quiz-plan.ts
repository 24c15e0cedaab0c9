import type { VaultAccount } from "../vault/vault.ts";

const DAY_MS = 24 * 60 * 60 * 1000;
const SHORTEST_MS = 7 * DAY_MS;
const LONGEST_MS = 365 * DAY_MS;
const WORDS_ASKED = 3;

/**
 * Returns when the user should next verify the recovery phrase, in Unix milliseconds: immediately for a new account,
 * then after a week, then at doubling intervals of up to a year.
 */
export function quizDueAt({ createdAt, provenAt }: Pick<VaultAccount, "createdAt" | "provenAt">): number {
  if (provenAt === undefined) return createdAt;
  return provenAt + Math.min(Math.max(provenAt - createdAt, SHORTEST_MS), LONGEST_MS);
}

/** Returns the 1-based positions of the words to ask for, in order, with one from each third of the phrase. */
export function quizPositions(wordCount: number): readonly number[] {
  const third = Math.floor(wordCount / WORDS_ASKED);
  const chosen = crypto.getRandomValues(new Uint32Array(WORDS_ASKED));
  return Array.from(chosen, (random, i) => i * third + (random % third) + 1);
}
