import {
  ALL_BLOCKS,
  type CombinedServerOptions,
  type ShardServer,
  singleStore,
} from "@mobilecoin-ts/fog-shards";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { addClientService } from "./client-service.ts";
import { startViewServer } from "./view-server.ts";
import { DEFAULT_CAPACITY, type StoreSettings, ViewStore } from "./view-store.ts";

export interface FogViewOptions extends CombinedServerOptions, StoreSettings {
  /** The database that holds the records. The caller is responsible for closing it. */
  readonly database: RecoveryDatabase;
}

/**
 * Starts Fog view in one process, as a single store that holds all blocks and serves wallets directly.
 *
 * @throws any error from `startShardServer`.
 */
export async function startFogView(options: FogViewOptions): Promise<ShardServer> {
  const { logger: log, metrics, partitions } = options;
  const { server } = await startViewServer(options, {
    capacity: options.mapCapacity ?? DEFAULT_CAPACITY,
    partitions,
    async begin(parts) {
      const store = await ViewStore.start({ ...options, ...parts, blocks: ALL_BLOCKS, log });
      const queries = singleStore({
        enclave: store.guardedEnclave,
        partitions,
        service: "fog_view",
        metrics,
      });
      return { store, queries, [Symbol.asyncDispose]: () => store.close() };
    },
    chain: {
      role: "fog-view",
      status: ({ store }) => store.chainStatus,
      countEntries: ({ store }) => ({ view: store.entries }),
    },
    routes: (rpc, running, checks) =>
      addClientService(rpc, { queries: () => running().queries, checks, log }),
  });
  return server;
}
