import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import {
  ALL_BLOCKS,
  type BlockRange,
  MAX_ROUTER_REQUEST_BYTES,
  type ShardServer,
  type ShardServerOptions,
} from "@mobilecoin-ts/fog-shards";
import { DEFAULT_CAPACITY, KeyImageStore, type StoreSettings } from "./key-image-store.ts";
import { startLedgerServer } from "./ledger-server.ts";
import { addStoreService } from "./store-service.ts";

export interface KeyImageStoreServerOptions extends ShardServerOptions, StoreSettings {
  /** The source of blocks. The caller is responsible for closing it. */
  readonly provider: BlockProvider;
  /** The store's block range, which must match the routers' configuration. Defaults to all blocks. */
  readonly blocks?: BlockRange;
}

/** Starts a key image store that serves remote routers. @throws any error from `startShardServer`. */
export async function startKeyImageStore(options: KeyImageStoreServerOptions): Promise<ShardServer> {
  const { logger: log, blocks = ALL_BLOCKS, partitions } = options;
  const { server } = await startLedgerServer(options, {
    capacity: options.mapCapacity ?? DEFAULT_CAPACITY,
    partitions,
    begin: (parts) => KeyImageStore.start({ ...options, ...parts, blocks, log }),
    chain: { role: "fog-ledger", status: (store) => store.chainStatus },
    maxRequestBytes: MAX_ROUTER_REQUEST_BYTES,
    routes: (rpc, store, checks) =>
      addStoreService(rpc, {
        store,
        checks,
        partitions,
        metrics: options.metrics,
        log,
        useTls: options.listen.useTls,
      }),
  });
  return server;
}
