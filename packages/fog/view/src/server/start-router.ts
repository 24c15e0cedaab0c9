import type { ConnectRouter } from "@connectrpc/connect";
import {
  ShardRouter,
  type ShardServer,
  type ShardServerOptions,
  type StoreAccess,
  shardAdder,
} from "@mobilecoin-ts/fog-shards";
import { FogViewRouterAdminAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { addClientService } from "./client-service.ts";
import { viewShard } from "./remote-store.ts";
import { startViewServer } from "./view-server.ts";

export interface ViewRouterOptions extends ShardServerOptions, Pick<StoreAccess, "storeCredentials"> {
  /** The store URIs. Add `?sharding_strategy=A-B` for a store that covers only a block range. */
  readonly shardUris: readonly string[];
}

/** A running router that serves wallets. */
export interface RunningViewRouter extends ShardServer {
  /** Registers `fog_view.FogViewRouterAdminAPI`. Serve it on a port that only operators can reach. */
  readonly adminRoutes: (rpc: ConnectRouter) => void;
}

/** Starts a router that serves wallets from remote stores. @throws ShardError; any error from `startShardServer`. */
export async function startViewRouter(options: ViewRouterOptions): Promise<RunningViewRouter> {
  const { logger: log, metrics, shardUris } = options;
  const shardOf = (uri: string) => viewShard(uri, options);
  const { server, service } = await startViewServer(options, {
    async begin({ enclave }) {
      const shards = shardUris.map(shardOf);
      const router = new ShardRouter({ enclave, shards, service: "fog_view", metrics, log });
      return { router, [Symbol.asyncDispose]: () => router.close() };
    },
    chain: { role: "fog-view-router", status: ({ router }) => router.chainStatus },
    waitStatus: ({ router }) => router.waitStatus,
    routes: (rpc, running, checks) => {
      const router = () => running().router;
      addClientService(rpc, { queries: router, router, checks, log });
    },
  });
  const addShard = shardAdder(service.router, shardOf);
  return { ...server, adminRoutes: (rpc) => rpc.service(FogViewRouterAdminAPI, { addShard }) };
}
