/**
 * The workloads and deployments that docs/operators/fog-sizing.md shows. A phone's user has received ten outputs. Its counts
 * come from the source of the official Android and iOS SDKs, and each is that of the more expensive one. A capacity is 1.25
 * times the outputs, because `FogStoreIsNearlyFull` fires at 80%.
 */
import { MAX_PARTITIONS } from "@mobilecoin-ts/fog-shards";
import { findUnstripedPartitions } from "../../../packages/fog/shards/src/server/stripe-advice.ts";
import { RECORD_ENTRY } from "../../../packages/fog/view/src/server/view-server.ts";
import { POLL_INTERVAL_MS } from "../../../packages/wallet/sdk/src/sync/schedule/app-activity.ts";
import type { Deployment, Sync } from "./model.ts";

/** A sync after an app launch. */
const COLD_SYNC: Sync = {
  view: { connections: 1, calls: 4, keys: 130 },
  ledger: { connections: 1, calls: 1, keys: 10 },
};

/** A sync in an open session, with up to 20 invocations. */
export const IDLE_SYNC: Sync = {
  view: { connections: 0, calls: 2, keys: 40 },
  ledger: { connections: 0, calls: 1, keys: 10 },
};

/** An idle sync with 21 to 65 invocations, which needs another view call. */
export const LATER_IDLE_SYNC: Sync = { ...IDLE_SYNC, view: { connections: 0, calls: 3, keys: 130 } };

/**
 * Returns the requests of this project's wallet while it is visible for a minute, on a chain with a block before every
 * sync. Each sync is followed by a held request to each service. A hidden tab syncs once a minute, so twelve count as one
 * visible wallet. This models separate servers: a host of `fog run` sends small blocks to wallets, which then query far less.
 */
export function countWalletMinute(): Sync {
  const syncs = 1 + 60_000 / POLL_INTERVAL_MS;
  return {
    view: { connections: 1, calls: 3 * syncs, keys: 10 * syncs },
    ledger: { connections: 1, calls: 2 * syncs, keys: 32 * syncs },
  };
}

/** Returns the mean sync if half of the syncs are cold. */
export function averageWithCold(idle: Sync): Sync {
  const average = (service: keyof Sync) => ({
    connections: (COLD_SYNC[service].connections + idle[service].connections) / 2,
    calls: (COLD_SYNC[service].calls + idle[service].calls) / 2,
    keys: (COLD_SYNC[service].keys + idle[service].keys) / 2,
  });
  return { view: average("view"), ledger: average("ledger") };
}

/** Returns the smallest partition count at which a view map has no stripes. @throws Error if there is none. */
function requireUnstripedPartitions(capacity: number): number {
  const partitions = findUnstripedPartitions({ ...RECORD_ENTRY, capacity }, MAX_PARTITIONS);
  if (partitions === undefined)
    throw new Error(`no partition count avoids stripes at a capacity of ${capacity}`);
  return partitions;
}

function planUnstriped(size: Omit<Deployment, "partitions">): Deployment {
  return { ...size, partitions: { view: requireUnstripedPartitions(size.capacity), ledger: 1 } };
}

const MEDIUM = { outputs: 10e6, capacity: 12.5e6, minServers: 2 };

export const DEPLOYMENTS: readonly Deployment[] = [
  planUnstriped({ users: 1000, outputs: 4e6, capacity: 5e6, minServers: 1 }),
  planUnstriped({ ...MEDIUM, users: 100_000 }),
  planUnstriped({ ...MEDIUM, users: 1e6 }),
];
