import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { CapacityPlanner } from "./capacities.ts";
import { countRecords } from "./count-contents.ts";
import { calculateMapCosts } from "./map-costs.ts";

const SIMULATED = await calculateMapCosts();

function plan(
  ledger: number,
  ordinary: number,
  { view = 0, recentOutputs = 0, costs = SIMULATED, enclave = 0 } = {},
) {
  const planner = new CapacityPlanner(
    costs,
    { ledger, view, recentOutputs },
    { ordinary, enclave: enclave || undefined },
  );
  const allocation = planner.allocate();
  return {
    allocation,
    capacities: planner.listCapacities(allocation),
    memory: planner.describeMemory(allocation),
    shortage: planner.findShortage(allocation)?.message,
  };
}

function sign(outputs: number, edmm: boolean, viewSize = "8G") {
  const parent = mkdtempSync(join(tmpdir(), "fog-manifests-"));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const write = (name: string, size: string, threads: number) => {
    const file = join(parent, `${name}.manifest.sgx`);
    const environment = outputs > 0 ? `loader.env.MC_SIGNED_OUTPUT_CAPACITY = "${outputs}"` : "";
    writeFileSync(
      file,
      `${environment}\nsgx = { enclave_size = "${size}", max_threads = ${threads}, edmm_enable = ${edmm} }`,
    );
    return { file, usesSgx: true };
  };
  return calculateMapCosts({
    ingest: write("ingest", "8G", 32),
    view: write("view", viewSize, 32),
    ledger: write("ledger", "32G", 34),
  });
}

test("each map is sized for its contents and their growth", () => {
  expect(plan(1_000, 2e9).allocation).toEqual({ ingest: 65_536, view: 65_536, ledger: 65_536 });
  expect(plan(10e6, 16e9).allocation).toEqual({ ingest: 2e6, view: 1_048_576, ledger: 11_010_048 });
  expect(plan(10e6, 32e9, { view: 5e6, recentOutputs: 3e6 }).allocation).toEqual({
    ingest: 2e6,
    view: 8_060_928,
    ledger: 13_041_664,
  });
});

test("spare memory makes room for twice the contents, within half of the memory", () => {
  expect(plan(10e6, 128e9).allocation).toEqual({ ingest: 2e6, view: 10_027_008, ledger: 20_054_016 });
  expect(plan(10e6, 256e9, { view: 12e6 }).allocation.view).toBe(24_051_712);
  expect(plan(20e6, 1e12).allocation.ledger).toBe(36e6);
  expect(plan(10e6, 48e9).memory).toMatch(/^2(3\.\d|4\.0) GB/);
  expect(plan(10e6, 24e9).allocation).toEqual(plan(10e6, 16e9).allocation);
  expect(plan(2e6, 128e9, { recentOutputs: 3e6 }).allocation.ledger).toBe(5_046_272);
});

test("view gets a second partition instead of a stripe, unless its manifest sets the workers", async () => {
  expect(plan(6e6, 16e9, { view: 6e6 }).capacities.view.partitions).toBe(1);
  expect(plan(10e6, 24e9, { view: 10e6 }).capacities.view.partitions).toBe(2);
  const costs = await sign(12e6, false, "32G");
  expect(plan(10e6, 128e9, { costs, view: 10e6 }).capacities.view).toMatchObject({
    mapCapacity: 11_010_048,
    partitions: 1,
  });
});

test("the headroom shrinks before a part is rejected, and ingest still fits then", () => {
  const { allocation } = plan(10e6, 12e9);
  expect(allocation.ledger).toBeGreaterThan(10e6);
  expect(allocation.ledger).toBeLessThan(11e6);
  expect(plan(10e6, 8e9).shortage).toMatch(/ledger does not fit.* has 8.0 GB/);
  expect(plan(10e6, 8e9).allocation).toMatchObject({ ingest: 2e6, ledger: undefined });
  expect(plan(36e6, 1e12).shortage).toContain("at most 36,000,000");
});

test("manifests are ceilings, and a rotation's enclave counts", async () => {
  const costs = await sign(5e6, false);
  expect(plan(1_000, 64e9, { costs }).memory).toContain("61.6 GB");
  expect(plan(1_000, 64e9, { costs }).capacities.ledger).toMatchObject({
    partitions: 2,
    obliviousOutputs: 65_536,
  });
  expect(plan(4.99e6, 64e9, { costs }).allocation.ledger).toBe(5e6);
  expect(plan(5e6, 64e9, { costs }).shortage).toContain("room for 5,000,000 outputs");
  expect(plan(4.9e6, 64e9, { costs, view: 4.9e6 }).shortage).toContain("view.manifest.sgx is too small");
});

test("enclave memory is separate, and only a manifest can omit the output map", async () => {
  expect(plan(10e6, 64e9, { costs: await sign(12e6, true), enclave: 9e9 }).shortage).toContain(
    "of enclave memory",
  );
  const costs = await sign(0, true);
  expect(plan(10e6, 2e9, { costs, enclave: 9e9 }).capacities.ledger).toMatchObject({
    mapCapacity: 11_010_048,
    obliviousOutputs: 0,
  });
  // Each of the six enclave threads counts.
  expect(plan(1_000, 5e9, { costs }).shortage).toContain("does not fit");
});

test("view holds the range of every key, including the blocks that ingest must still scan", async () => {
  const key = { ingressPublicKey: new Uint8Array(32), retired: false, lost: false, publicKeyExpiry: 50n };
  const database = {
    ingressKeyRecords: async () => [
      { ...key, startBlock: 10n, lastScannedBlock: 19n, lost: true },
      { ...key, startBlock: 20n, lastScannedBlock: 44n, retired: true },
      { ...key, startBlock: 40n, lastScannedBlock: 59n },
    ],
    blockFacts: async (index: bigint) => ({ cumulativeTxoCount: 10n * (index + 1n), signatureTimestamp: 0n }),
  };
  expect(await countRecords(database, 1_000)).toBe(100 + 300 + 600);
});
