import { expect, test } from "vitest";
import { type NodeCosts, type Place, type StageCosts, simulateNode } from "./simulated-node.ts";

/** Simulates a node that has only the given costs, in milliseconds per payment. */
function costs(taken: Partial<Record<Place, Partial<StageCosts>>>): NodeCosts {
  const none = { receive: 0, validate: 0, consensus: 0, form: 0, write: 0 };
  const { main, enclave, workers } = taken;
  return {
    main: { ...none, ...main },
    enclave: { ...none, ...enclave },
    workers: { ...none, ...workers },
    helpers: 0,
  };
}

async function perSecond(of: NodeCosts, cores: number, workers = 0): Promise<number> {
  const load = { hasPeers: false, seed: 1, payments: 2000, connections: 200, clientMs: 0 };
  return (await simulateNode({ ...load, costs: of, cores, workers })).perSecond;
}

function expectAbout(value: number, expected: number): void {
  expect(value / expected).toBeGreaterThan(0.9);
  expect(value / expected).toBeLessThan(1.1);
}

test("a single stage limits throughput to the inverse of its cost, on any number of cores", async () => {
  const receiving = costs({ main: { receive: 4 } });
  for (const cores of [1, 2, 64]) expectAbout(await perSecond(receiving, cores), 250);
});

test("stages on two threads share one core and overlap on two cores", async () => {
  const both = costs({ main: { receive: 4 }, enclave: { receive: 4 } });
  expectAbout(await perSecond(both, 1), 125);
  expectAbout(await perSecond(both, 2), 250);
});

test("workers add throughput up to the core count and the number of chunks in a batch", async () => {
  const validating = costs({ workers: { validate: 10 } });
  expectAbout(await perSecond(validating, 1, 4), 100);
  expectAbout(await perSecond(validating, 2, 4), 200);
  expectAbout(await perSecond(validating, 4, 4), 400);
  expectAbout(await perSecond(validating, 64, 32), await perSecond(validating, 64, 8));
});

test("the same seed produces the same run", async () => {
  const of = costs({ main: { receive: 2 }, enclave: { validate: 3 } });
  expect(await perSecond(of, 2)).toBe(await perSecond(of, 2));
});
