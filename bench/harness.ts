/** A benchmark case: our implementation, and any baseline libraries that can do the same work. */
export interface BenchCase {
  readonly name: string;
  /** The number of operations in one call of `ours` or of a baseline. Defaults to 1. */
  readonly operations?: number;
  readonly ours: () => unknown;
  readonly baselines?: Readonly<Partial<Record<Baseline, () => unknown>>>;
}

/** The name of a baseline. `simd` is this engine's curve kernel, the baseline for the fallback kernels. */
export type Baseline = "noble" | "sodium" | "simd";

export interface BenchResult {
  readonly name: string;
  readonly opsPerSecond: number;
  /** The speedup over each baseline, from interleaved rounds in this run. */
  readonly versus: Readonly<Partial<Record<Baseline, number>>>;
  /** The cost of one operation, in variable-base multiplications of libsodium's WebAssembly build in this run. */
  readonly sodiumMultiplications: number;
  /** The number of field multiplications and squarings per operation, counted by the instrumented kernel. */
  readonly fieldMultiplications?: number;
}

export interface MeasureOptions {
  /**
   * The number of interleaved rounds. Each implementation's fastest round counts, because background load affects it
   * least.
   */
  readonly rounds: number;
  /** The minimum duration of one round for one implementation, in milliseconds. */
  readonly roundMilliseconds: number;
}

/** Returns the number of calls that fill one round, found by doubling. This also warms up the code. */
function calibrate(run: () => unknown, milliseconds: number): number {
  for (let calls = 1; ; calls *= 2) {
    const start = performance.now();
    for (let i = 0; i < calls; i++) run();
    const elapsed = performance.now() - start;
    if (elapsed >= milliseconds / 2) return Math.max(1, Math.round((calls * milliseconds) / elapsed));
  }
}

/**
 * Returns each implementation's fastest time per call, in seconds. Rounds are interleaved so that drift affects all of
 * them equally.
 */
export function measureInterleaved(
  contestants: ReadonlyMap<string, () => unknown>,
  options: MeasureOptions,
): Map<string, number> {
  const calls = new Map(
    [...contestants].map(([name, run]) => [name, calibrate(run, options.roundMilliseconds)]),
  );
  const best = new Map<string, number>();
  for (let round = 0; round < options.rounds; round++) {
    for (const [name, run] of contestants) {
      const count = calls.get(name)!;
      const start = performance.now();
      for (let i = 0; i < count; i++) run();
      const seconds = (performance.now() - start) / 1000 / count;
      best.set(name, Math.min(best.get(name) ?? Number.POSITIVE_INFINITY, seconds));
    }
  }
  return best;
}
