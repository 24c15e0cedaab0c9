import {
  ALL_BLOCKS,
  type BlockRange,
  MAX_ROUTER_REQUEST_BYTES,
  type ShardServer,
  type ShardServerOptions,
} from "@mobilecoin-ts/fog-shards";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { addStoreService } from "./store-service.ts";
import { startViewServer } from "./view-server.ts";
import { DEFAULT_CAPACITY, type StoreSettings, ViewStore } from "./view-store.ts";

export interface ViewStoreServerOptions extends ShardServerOptions, StoreSettings {
  /** The database that holds the records. The caller is responsible for closing it. */
  readonly database: RecoveryDatabase;
  /** The store's block range, which must match the routers' configuration. Defaults to all blocks. */
  readonly blocks?: BlockRange;
}

/** Starts a view store that serves remote routers. @throws any error from `startShardServer`. */
export async function startViewStore(options: ViewStoreServerOptions): Promise<ShardServer> {
  const { logger, blocks = ALL_BLOCKS, partitions } = options;
  const { server } = await startViewServer(options, {
    capacity: options.mapCapacity ?? DEFAULT_CAPACITY,
    partitions,
    begin: ({ enclave, responderId, metrics }) =>
      ViewStore.start({ ...options, enclave: enclave, responderId, blocks, metrics, log: logger }),
    chain: { role: "fog-view", status: (store) => store.chainStatus },
    maxRequestBytes: MAX_ROUTER_REQUEST_BYTES,
    routes: (rpc, store, checks) =>
      addStoreService(rpc, {
        store,
        checks,
        partitions,
        metrics: options.metrics,
        log: logger,
        useTls: options.listen.useTls,
      }),
  });
  return server;
}
