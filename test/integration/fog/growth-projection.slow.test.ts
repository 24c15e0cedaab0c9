/** Projects five years of a single host's growth. The chain only claims its size, and no map is allocated. */
import { ledgerBlocks } from "@mobilecoin-ts/fog-blocks";
import { MAX_OUTPUT_CAPACITY } from "@mobilecoin-ts/fog-ledger/internal";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { afterAll, expect, test } from "vitest";
import { TestLedger } from "../../../packages/fog/ledger/src/testing/test-ledger.ts";
import { HostMaps } from "../../../packages/operations/src/fog-host/growth/host-maps.ts";
import {
  GROWING_PARTS,
  type GrowingPart,
} from "../../../packages/operations/src/fog-host/planning/capacities.ts";
import { calculateMapCosts } from "../../../packages/operations/src/fog-host/planning/map-costs.ts";

const FIRST_OUTPUTS = 10e6;
const OUTPUTS_PER_YEAR = 2e6;
const OUTPUTS_PER_STEP = 50_000;
const COSTS = await calculateMapCosts();

const ledger = new TestLedger(2);
const database = await RecoveryDatabase.embedded();
await database.newIngressKey(new Uint8Array(32).fill(1), 1n);
afterAll(async () => {
  await database[Symbol.asyncDispose]();
  await ledger[Symbol.asyncDispose]();
});

/** Returns a provider whose origin block has `FIRST_OUTPUTS`, and whose second block has the rest. */
function claimOutputs(outputs: number) {
  const real = ledgerBlocks({ ledger: ledger.store });
  const claim = (index: bigint) => ({
    ...ledger.store.block(index),
    cumulativeTxOutCount: BigInt(index === 0n ? FIRST_OUTPUTS : outputs),
  });
  return Object.assign(ledgerBlocks({ ledger: ledger.store }), {
    latestBlock: async () => claim(1n),
    blocks: async (indices: readonly bigint[]) => ({
      latestBlock: claim(1n),
      blocks: (await real.blocks(indices)).blocks.map(
        (found) => found && { ...found, block: claim(found.block.index) },
      ),
    }),
  });
}

// The restart points are random, so each limit assumes the earliest ones.
test.for([
  { gigabytes: 32, mostRestarts: 26 },
  { gigabytes: 48, mostRestarts: 8 },
  { gigabytes: 64, mostRestarts: 2 },
  { gigabytes: 128, mostRestarts: 2 },
])("a host with $gigabytes GB restarts at most $mostRestarts times", async ({ gigabytes, mostRestarts }) => {
  const ordinary = gigabytes * 1e9;
  const maps = new HostMaps(COSTS, { ledger: FIRST_OUTPUTS, view: 0, recentOutputs: 0 }, () => ({
    ordinary,
  }));
  const running = { ingest: maps.reserve("ingest").ingest.userCapacity, view: 0, ledger: 0 };
  expect(running.ingest).toBe(2e6);
  const start = (part: GrowingPart) => {
    const { mapCapacity, expectedEntries } = maps.reserve(part)[part];
    // Each restart gains at least half of the minimum headroom, less one step.
    expect(mapCapacity - running[part]).toBeGreaterThan(0.5e6 - 65_536);
    running[part] = mapCapacity;
    const headroom = mapCapacity - expectedEntries;
    expect(headroom).toBeGreaterThan(1e6);
    // Only the minimum headroom, rounded up, may take more than half of the memory.
    expect(maps.planner.listNeeds(running)[0]!.needed).toBeLessThanOrEqual(
      headroom > 1e6 + 65_536 ? ordinary / 2 : ordinary,
    );
  };
  for (const part of GROWING_PARTS) start(part);

  let restarts = 0;
  for (let added = OUTPUTS_PER_STEP; added <= 5 * OUTPUTS_PER_YEAR; added += OUTPUTS_PER_STEP) {
    await maps.recount(claimOutputs(FIRST_OUTPUTS + added), database);
    for (const { part, isFull, daysUntilReload, daysUntilFull } of maps.forecast()) {
      expect(isFull).toBe(false);
      if (running[part] === MAX_OUTPUT_CAPACITY) expect(daysUntilReload).toBeUndefined();
      else expect(daysUntilReload).toBeLessThan(daysUntilFull);
      if (daysUntilReload !== 0) continue;
      start(part);
      restarts++;
    }
  }
  expect(restarts).toBeLessThanOrEqual(mostRestarts);
});
