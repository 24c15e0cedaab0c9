import { expect, inject, test } from "vitest";
import { describeRun, type RunReport } from "../describe-run.ts";
import { planChat } from "./plan.ts";
import { simulateChat } from "./simulate-chat.ts";

/** The sample ends once every kind of event has occurred. `npm run simulate -- wallet --chat` runs longer sweeps. */
const MAX_SEEDS = 20;

/** The distance between the sampled steps. It is odd, so that tabs crash both before and after an operation. */
const STRIDE = inject("isFullSize") ? 1 : 71;

test("a sample of seeds violates no property, and a seed is reproducible", async () => {
  const runs: RunReport[] = [];
  const listMissing = () =>
    Object.keys(runs[0]?.counts ?? {}).filter((name) => runs.every(({ counts }) => !counts[name]));
  do runs.push(await simulateChat(runs.length + 1));
  while (listMissing().length > 0 && runs.length < MAX_SEEDS);

  expect(runs.filter(({ violations }) => violations.length > 0).map(describeRun)).toEqual([]);
  expect(listMissing()).toEqual([]);
  expect(await simulateChat(1)).toEqual(runs[0]);
}, 120_000);

test.each([
  ["payment", false],
  ["payment", true],
  ["cancellation", false],
  ["cancellation", true],
] as const)(
  "a %s can crash at any step (Fog: %s)",
  async (operation, hasFog) => {
    let seed = 1;
    while (planChat(seed).hasFog !== hasFog) seed++;
    const payments = new Set<number | undefined>();
    for (let step = 0; ; step += STRIDE) {
      const run = await simulateChat(seed, { operation, step });
      expect(run.violations, `step ${step}: ${describeRun(run)}`).toEqual([]);
      payments.add(run.counts.payments);
      if (run.counts.crashes === 0) break;
    }
    expect(payments).toEqual(new Set([0, 1]));
  },
  600_000,
);
