import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { SeededRandom } from "../../../packages/protocol/scp/src/simulator/random.ts";
import { killLongSync, killTest } from "./kill-test.ts";

/** The number of kills. Use `npm run simulate -- kill` for longer runs. */
const KILLS = 12;

test(`a ledger survives ${KILLS} kills of the process that appends to it`, async () => {
  const directory = mkdtempSync(join(tmpdir(), "kill-test-"));
  const random = new SeededRandom(fc.readConfigureGlobal().seed ?? 0);
  try {
    const result = await killTest({ folder: directory, kills: KILLS, random: () => random.unit() });
    expect(result.kills).toBe(KILLS);
    expect(result.blockCount).toBeGreaterThanOrEqual(BigInt(KILLS / 2));
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
});

test("a ledger survives a kill in each step of a long sync and a conversion", async () => {
  const folder = mkdtempSync(join(tmpdir(), "kill-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const random = new SeededRandom(fc.readConfigureGlobal().seed ?? 0);
  const counts: bigint[] = [];
  await killLongSync({
    folder,
    kills: 5,
    random: () => random.unit(),
    onKill: (_, count) => counts.push(count),
  });
  expect(counts.at(-1)).toBeGreaterThan(12n);
});
