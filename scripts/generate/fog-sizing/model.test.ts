import { countStripes } from "@mobilecoin-ts/oblivious/internal";
import { expect, test } from "vitest";
import { KEY_IMAGE_ENTRY } from "../../../packages/fog/ledger/src/server/ledger-server.ts";
import { type Deployment, type Sync, sizeDeployment } from "./model.ts";
import { averageWithCold, IDLE_SYNC, LATER_IDLE_SYNC } from "./scenarios.ts";
import type { UnitCosts } from "./unit-costs.ts";

/** Round numbers that can be checked by hand, and that do not change with the measurements. */
const COSTS: UnitCosts = {
  connectionMicros: { grpc: 1000, http: 0 },
  callMicros: { grpc: 500, http: 0 },
  keyMicros: { host: 6, mainThread: 4, lookup: 10 },
  eightStripeFactor: 2,
  downloadBytes: { connection: 10_000, searchKey: 500, keyImage: 100 },
  overheadBytes: { server: 1e9, partitionThread: 0.5e9, viewRecord: 20 },
  view: [
    { memoryGb: 0, startupSeconds: 10, responseMicrosPerKey: 100 },
    { memoryGb: 0, startupSeconds: 120, responseMicrosPerKey: 150 },
  ],
  ledger: [
    { memoryGb: 0, startupSeconds: 5, responseMicrosPerKey: 0 },
    { memoryGb: 0, startupSeconds: 50, responseMicrosPerKey: 0 },
  ],
  outputs: [
    { loadSeconds: 20, paymentMillis: 5 },
    { loadSeconds: 300, paymentMillis: 9 },
  ],
};
const SYNC: Sync = {
  view: { connections: 1, calls: 2, keys: 100 },
  ledger: { connections: 0, calls: 1, keys: 10 },
};
/** 2.88 million users make 1,000 syncs per second at the peak. */
const LARGE: Deployment = {
  users: 2_880_000,
  outputs: 100e6,
  capacity: 120e6,
  minServers: 2,
  partitions: { view: 16, ledger: 4 },
};
const GIB = 2 ** 30;
const near = (value: number, digits = 6): unknown => expect.closeTo(value, digits);

test("serial work determines the number of servers if the partitions keep up", () => {
  expect(sizeDeployment(COSTS, LARGE, SYNC)).toMatchObject({
    peakRate: 1000,
    // 1,000 × (10,000 + 100 × 500 + 10 × 100) × 8
    bitsPerSecond: 488e6,
    view: {
      // 1,000 + 2 × 500 + 100 × (6 + 4), which is 3 cores, or 4.3 at 70%
      serialMicros: 3000,
      servers: 5,
      cores: 5 * 17,
      stripes: 1,
      // 20 × 1.5² − 10
      lookupMicros: near(35),
      // 10 × 12²
      loadSeconds: near(1440),
    },
    // A batch of 10 keys is padded to 10 in each partition: 0.6 + 1,000 × 10 × 35 µs × 4
    ledger: { servers: 2, cores: 10, padding: 4, busyCores: near(2), loadSeconds: near(500) },
  });
});

test("stripes slow the lookups, which then determine the number of servers", () => {
  const costs = { ...COSTS, eightStripeFactor: 4 };
  const { view } = sizeDeployment(costs, { ...LARGE, partitions: { view: 4, ledger: 4 } }, SYNC);
  // The lookups need 14 cores, and 16 with the padding of a full batch. A server has 4 × 70%.
  expect(view).toMatchObject({ stripes: 8, lookupMicros: near(140), servers: 6, enclaveBytes: 128 * GIB });
  // Batches grow until the 24 partitions just keep up.
  expect(view.busyCores).toBeGreaterThan(3 + 23.5);
  expect(view.busyCores).toBeLessThanOrEqual(3 + 24);
  // The map has 121.5 GB. The server adds 1, its threads 4 × 0.5, and its records 2.
  expect(view.memoryBytes / 1e9).toBeCloseTo(126.5, 0);
});

test("a small deployment has one unpadded server, and room for oblivious outputs", () => {
  const small = {
    users: 2880,
    outputs: 10e6,
    capacity: 12.5e6,
    minServers: 1,
    partitions: { view: 1, ledger: 1 },
  };
  const { view, ledger, outputs } = sizeDeployment(COSTS, small, SYNC);
  // (20 × 1.5 − 10) × 8 / 7 for the second stripe
  expect(view).toMatchObject({ servers: 1, cores: 2, padding: 1, lookupMicros: near(160 / 7) });
  expect(ledger.enclaveBytes).toBe(8 * GIB);
  expect(outputs).toMatchObject({ enclaveBytes: 16 * GIB, loadSeconds: near(300), paymentMillis: near(9) });
});

test.each([
  [36_000_000, true],
  [36_000_001, false],
])("oblivious outputs at a capacity of %i are available: %s", (capacity, isAvailable) => {
  expect(sizeDeployment(COSTS, { ...LARGE, capacity }, SYNC).outputs !== undefined).toBe(isAvailable);
});

test("the 21st invocation adds half a call and 45 keys to the mean sync", () => {
  expect(averageWithCold(IDLE_SYNC).view).toEqual({ connections: 0.5, calls: 3, keys: 85 });
  expect(averageWithCold(LATER_IDLE_SYNC).view).toEqual({ connections: 0.5, calls: 3.5, keys: 130 });
});

test("the largest key image partition has no stripes", () => {
  expect(countStripes({ ...KEY_IMAGE_ENTRY, capacity: 45e6 }, 1)).toBe(1);
});
