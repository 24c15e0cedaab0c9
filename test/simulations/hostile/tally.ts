import type { FuzzRandom } from "../fuzz/random.ts";

const MAX_FAILURES = 50;

/** The outcomes and failures of a run. */
export class Tally {
  /** The number of times that each outcome occurred, grouped by request kind. */
  readonly answers: Record<string, Record<string, number>> = {};
  /** The first few failures. */
  readonly failures: string[] = [];
  readonly #log: (line: string) => void;

  constructor(log: (line: string) => void) {
    this.#log = log;
  }

  count(kind: string, outcome: string): void {
    this.answers[kind] ??= {};
    const counts = this.answers[kind];
    counts[outcome] = (counts[outcome] ?? 0) + 1;
  }

  fail(failure: string): void {
    if (this.failures.length >= MAX_FAILURES) return;
    this.failures.push(failure);
    this.#log(`FAILED: ${failure}`);
  }
}

/** Picks one of `kinds` with a probability proportional to its weight. */
export function pickWeighted<Kind extends { readonly weight: number }>(
  random: FuzzRandom,
  kinds: readonly Kind[],
): Kind {
  let at = (random.u32() / 2 ** 32) * kinds.reduce((total, { weight }) => total + weight, 0);
  for (const kind of kinds) {
    at -= kind.weight;
    if (at < 0) return kind;
  }
  return kinds[0]!;
}

/** Returns the median and the maximum of a list of durations. */
export function spread(values: readonly number[]): { readonly medianMs: number; readonly slowestMs: number } {
  const sorted = values.toSorted((a, b) => a - b);
  return { medianMs: Math.round(sorted[sorted.length >> 1] ?? 0), slowestMs: Math.round(sorted.at(-1) ?? 0) };
}
