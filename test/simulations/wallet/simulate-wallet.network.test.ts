import { expect, test } from "vitest";
import { describeRun } from "./describe-run.ts";
import { planOf } from "./plan.ts";
import { simulateWallet, type WalletSimulation } from "./simulate-wallet.ts";

/** `npm run simulate -- wallet` runs longer sweeps. */
const SEEDS = 30;
const REAL_PROOF_SEEDS = 3;

function describeFailures(runs: readonly WalletSimulation[]): string {
  const failures = runs.filter(({ violations }) => violations.length > 0);
  return failures.map((run) => `seed ${run.seed} ${describeRun(run)}`).join("\n");
}

test("a sample of seeds violates no property, and each seed is reproducible", async () => {
  const runs: WalletSimulation[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) runs.push(await simulateWallet(seed));
  expect(describeFailures(runs)).toBe("");

  const missing = [
    "landed",
    "voidReports",
    "keyErrors",
    "forgeries",
    "crashes",
    "entries",
    "lookups",
    "faults",
    "authorizations",
    "followedBlocks",
    "catchUps",
    "rejectedContents",
    "keptBlockReads",
  ].filter((name) => runs.every(({ counts }) => !counts[name]));
  expect(missing).toEqual([]);

  const following = runs.filter(({ counts }) => counts.rejectedContents).slice(0, 2);
  for (const run of [...runs.slice(0, 4), ...following]) expect(await simulateWallet(run.seed)).toEqual(run);
}, 120_000);

test("with slow, lagging and dead archives, a wallet with verified blocks is current or reports its lag", async () => {
  const runs: WalletSimulation[] = [];
  const hasOccurred = (name: string) => runs.some(({ counts }) => counts[name]);
  for (let seed = 1; !hasOccurred("verifiedReads") || !hasOccurred("stalledReads"); seed++) {
    if (planOf(seed, false).features.has("verifiedBlocks")) runs.push(await simulateWallet(seed));
    expect(runs.length).toBeLessThan(SEEDS);
  }
  expect(describeFailures(runs)).toBe("");
}, 120_000);

test("an app that pays through reviews shows every status, and none falsely", async () => {
  const runs: WalletSimulation[] = [];
  const isMissing = (name: string) => name.endsWith("Views") && runs.every(({ counts }) => !counts[name]);
  for (let seed = 1; runs[0] === undefined || Object.keys(runs[0].counts).some(isMissing); seed++) {
    if (planOf(seed, false).features.has("reviews")) runs.push(await simulateWallet(seed));
    expect(runs.length).toBeLessThan(SEEDS);
  }
  expect(describeFailures(runs)).toBe("");
  for (const run of runs.slice(0, 2)) expect(await simulateWallet(run.seed)).toEqual(run);
}, 120_000);

test("the consensus rules accept the wallets' real signatures and proofs, with and without Fog", async () => {
  const runs: WalletSimulation[] = [];
  for (let seed = 1; seed <= REAL_PROOF_SEEDS; seed++)
    runs.push(await simulateWallet(seed, { hasRealProofs: true }));
  expect(describeFailures(runs)).toBe("");

  const validated = runs.filter(({ counts }) => (counts.validated ?? 0) > 0);
  expect(new Set(validated.map(({ seed }) => planOf(seed, true).hasFog))).toEqual(new Set([false, true]));
}, 120_000);
