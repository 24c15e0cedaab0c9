import { expect, inject, test } from "vitest";
import { describeRun } from "./describe-run.ts";
import { planOf } from "./plan.ts";
import { simulateWallet } from "./simulate-wallet.ts";

/** The distance between the sampled steps. It is odd, so that tabs close both before and after an operation. */
const STRIDE = inject("isFullSize") ? 1 : 11;

test.each([false, true])(
  "an open tab finishes a payment whose tab has closed at any step (Fog: %s)",
  async (hasFog) => {
    let seed = 1;
    while (planOf(seed, false).hasFog !== hasFog) seed++;
    const landed = new Set<number | undefined>();
    for (let closesTabAt = 0; ; closesTabAt += STRIDE) {
      const run = await simulateWallet(seed, { closesTabAt });
      expect(run.violations, `step ${closesTabAt}: ${describeRun(run)}`).toEqual([]);
      if (run.counts.crashes === 0) break;
      landed.add(run.counts.landed);
    }
    expect(landed).toEqual(new Set([0, 1]));
  },
  300_000,
);

test.each([false, true])(
  "no tab sends a payment that was cancelled at any step of a takeover (Fog: %s)",
  async (hasFog) => {
    let seed = 1;
    while (planOf(seed, false).hasFog !== hasFog) seed++;
    const cancelled = new Set<number | undefined>();
    for (let cancelsAfter = 0; cancelsAfter <= 40_000; cancelsAfter += 200 * STRIDE) {
      const run = await simulateWallet(seed, { cancelsAfter });
      expect(run.violations, `after ${cancelsAfter} ms: ${describeRun(run)}`).toEqual([]);
      cancelled.add(run.counts.cancelled);
    }
    expect(cancelled).toEqual(new Set([0, 1]));
  },
  300_000,
);
