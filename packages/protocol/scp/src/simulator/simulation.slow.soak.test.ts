import { describe, expect, inject, test } from "vitest";
import { simulate } from "./simulation.ts";

/**
 * The seeds of networks with 16 or more nodes that take a fifth of the total time. Other seeds cover the same kinds and
 * sizes.
 */
const LARGE_AGAIN = new Set([104, 170, 228, 231]);

const SEED_COUNT = inject("isFullSize") ? 240 : 66;

// These are the first seeds, and `npm run simulate -- --seeds 10000` runs more. The listed seeds are regressions that
// once stalled.
const SEEDS = [
  ...Array.from({ length: SEED_COUNT }, (_, i) => i + 1).filter((seed) => !LARGE_AGAIN.has(seed)),
  ...[335, 455, 663, 1426, 1853, 1865, 2351, 3302, 3581, 4382, 4672, 4885, 6644, 7964, 9979, 732206165],
];

describe("simulated networks", () => {
  // The test is pure computation and cannot hang.
  test("agree and make progress for every seed", { timeout: 0 }, () => {
    const results = SEEDS.map((seed) => simulate(seed));
    // On failure, this prints the full result, starting with the seed.
    expect(
      results.filter(({ divergences, contradictions, stalls }) => divergences + contradictions + stalls > 0),
    ).toEqual([]);
    expect(results.every(({ slots, live }) => live === 0 || slots > 0)).toBe(true);
    expect(results.some(({ live }) => live === 0)).toBe(true);
    expect(new Set(results.map(({ topology }) => topology)).size).toBeGreaterThan(25);
  });

  test("are deterministic for a given seed", () => {
    expect(simulate(11)).toEqual(simulate(11));
    expect(simulate(11)).not.toEqual({ ...simulate(12), seed: 11 });
  });

  test("detect a divergence if nodes externalize an invalid list of values", () => {
    const rules = {
      compare: (a: number, b: number) => a - b,
      isValid: () => true,
      combine: () => [],
    };
    expect(simulate(2, { rules }).divergences).toBeGreaterThan(0);
  });

  test("fork if crashes lose the stored votes", () => {
    const failing = { topology: "mesh 3, quorum 2", divergences: 1, contradictions: 2 };
    expect(simulate(147, { losesVotes: true })).toMatchObject(failing);
    expect(simulate(147)).toMatchObject({ divergences: 0, contradictions: 0, stalls: 0 });
  });

  test("detect a stall if no value is valid", () => {
    const rules = {
      compare: (a: number, b: number) => a - b,
      isValid: () => false,
      combine: (values: readonly number[]) => values,
    };
    expect(simulate(2, { rules }).stalls).toBe(3);
  });
});
