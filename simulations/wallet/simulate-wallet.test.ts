import { expect, test } from "vitest";
import { describeRun } from "./describe-run.ts";
import { simulateWallet, type WalletSimulation } from "./simulate-wallet.ts";

/** `npm run wallet-test` runs longer sweeps. */
const SEEDS = 30;

test("a sample of seeds violates no property, and each seed is reproducible", async () => {
  const runs: WalletSimulation[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) runs.push(await simulateWallet(seed));
  const failures = runs.filter(({ violations }) => violations.length > 0);
  expect(failures.map((run) => `seed ${run.seed} ${describeRun(run)}`).join("\n")).toBe("");

  const missing = [
    "landed",
    "voidReports",
    "keyErrors",
    "forgeries",
    "crashes",
    "entries",
    "lookups",
    "faults",
  ].filter((name) => runs.every(({ counts }) => !counts[name]));
  expect(missing).toEqual([]);

  for (const run of runs.slice(0, 4)) expect(await simulateWallet(run.seed)).toEqual(run);
}, 120_000);
