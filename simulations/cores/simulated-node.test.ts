import { expect, test } from "vitest";
import { findLimits, type NodeLimits } from "./node-limits.ts";
import type { ConsensusModel } from "./scp-network.ts";
import { type NodeCosts, simulateNode } from "./simulated-node.ts";

const NONE = { main: 0, enclave: 0 };
const FREE: NodeCosts = {
  client: NONE,
  peer: NONE,
  form: NONE,
  intake: 0,
  validation: 0,
  checks: 0,
  fees: 0,
  append: 0,
  helpers: 0,
};
const LIMITS: NodeLimits = {
  workers: 4,
  proposal: 20,
  pending: 250,
  validation: { most: 8, concurrency: 2 },
  countChunks: (payments) => Math.min(4, payments),
  forwarding: { most: 100, concurrency: 1 },
};
const ALONE: ConsensusModel = {
  peerRttsMs: [],
  slots: [{ waitsMs: [0], preparedAfter: 1 }],
  cpuMs: { perSlot: 0, perValue: 0 },
};
/** Two nodes whose slots take 100 ms, and whose ballots are prepared after 60 ms. */
const PAIR: ConsensusModel = { ...ALONE, peerRttsMs: [40], slots: [{ waitsMs: [60, 40], preparedAfter: 1 }] };

async function simulate(
  costs: Partial<NodeCosts>,
  cores: number,
  consensus = ALONE,
  limits = LIMITS,
): Promise<number> {
  const load = { seed: 1, payments: 900, connections: 32, clientMs: 0 };
  return (await simulateNode({ ...load, costs: { ...FREE, ...costs }, cores, consensus, limits })).perSecond;
}

function expectAbout(value: number, expected: number): void {
  expect(value / expected).toBeGreaterThan(0.85);
  expect(value / expected).toBeLessThan(1.15);
}

test("a stage on one thread limits throughput to the inverse of its cost, on any number of cores", async () => {
  for (const cores of [1, 64]) expectAbout(await simulate({ client: { main: 1, enclave: 0 } }, cores), 1000);
});

test("validation scales with the cores up to the number of workers", async () => {
  expectAbout(await simulate({ validation: 2 }, 2), 1000);
  expectAbout(await simulate({ validation: 2 }, 64), 2000);
});

test("a network confirms one proposal per slot, and hides block formation only after the ballot is prepared", async () => {
  const client = { main: 1, enclave: 0 };
  expectAbout(await simulate({ client, fees: 1.5 }, 8, PAIR), 200);
  expectAbout(await simulate({ client, fees: 7 }, 8, PAIR), 100);
});

test("forwarding is limited to the batches in flight per round trip", async () => {
  const limits = { ...LIMITS, forwarding: { most: 1, concurrency: 2 } };
  // Each of the two nodes forwards two payments every 40 ms.
  expectAbout(await simulate({ client: { main: 1, enclave: 0 } }, 8, PAIR, limits), 100);
});

test("the limits that are read from the node's code respond to the cores and the payment size", async () => {
  const [small, large] = [await findLimits(1, 9, 1_000_000), await findLimits(16, 9, 37_000)];
  expect(small.validation.concurrency).toBe(1);
  expect(large.validation.concurrency).toBeGreaterThan(1);
  expect(large.countChunks(1)).toBe(1);
  expect(large.countChunks(large.validation.most)).toBeGreaterThan(1);
  expect(large.proposal).toBeGreaterThan(small.proposal);
  expect(large.forwarding.most).toBeGreaterThan(small.forwarding.most);
});
