import type { ConnectRouter } from "@connectrpc/connect";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import { BLOCK_POLL_INTERVAL_MS, LedgerHeight } from "@mobilecoin-ts/fog-blocks/internal";
import {
  ShardRouter,
  type ShardServer,
  type ShardServerOptions,
  type StoreAccess,
  shardAdder,
} from "@mobilecoin-ts/fog-shards";
import { LedgerRouterAdminAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { KEY_IMAGE_QUERY_BYTES } from "../calls/index.ts";
import { addClientServices } from "./client-services.ts";
import { startLedgerServer } from "./ledger-server.ts";
import { ObliviousOutputs, type OutputSettings } from "./oblivious-outputs.ts";
import { keyImageShard } from "./remote-store.ts";

export interface LedgerRouterOptions
  extends ShardServerOptions,
    OutputSettings,
    Pick<StoreAccess, "storeCredentials"> {
  /** The source of blocks. The caller is responsible for closing it. */
  readonly provider: BlockProvider;
  /** The key image store URIs. Each may specify its store's block range with `?sharding_strategy=A-B`. */
  readonly shardUris: readonly string[];
  /** The number of attempts for a query to a store that fails to respond. Defaults to 3. */
  readonly queryTries?: number;
}

/** A running router that serves wallets. */
export interface RunningLedgerRouter extends ShardServer {
  /** Registers `fog_ledger.LedgerRouterAdminAPI`. Serve it on a port that only operators can reach. */
  readonly adminRoutes: (rpc: ConnectRouter) => void;
}

/**
 * Starts a router that serves wallets from remote key image stores. @throws ShardError; any error from
 * `startShardServer`.
 */
export async function startLedgerRouter(options: LedgerRouterOptions): Promise<RunningLedgerRouter> {
  const { logger: log, metrics, provider, queryTries } = options;
  const tries = queryTries === undefined ? {} : { tries: queryTries };
  const shardOf = (uri: string) => keyImageShard(uri, options);
  const { server, service } = await startLedgerServer(options, {
    async begin(made) {
      const { enclave } = made;
      const shards = options.shardUris.map(shardOf);
      await using parts = new AsyncDisposableStack();
      const outputs = parts.use(
        await ObliviousOutputs.start({ ...options, ...made, registry: metrics, log }),
      );
      const height = parts.use(new LedgerHeight(provider, log, BLOCK_POLL_INTERVAL_MS));
      const queries = new ShardRouter({
        enclave,
        shards,
        ...tries,
        bytesPerLookup: KEY_IMAGE_QUERY_BYTES,
        // Wallets draw mixins from the reported outputs, so a stale count would expose the real input of a ring.
        ledgerHeight: () => height.blockCount,
        ledger: height,
        service: "fog_ledger",
        metrics,
        log,
      });
      parts.defer(() => queries.close());
      const running = parts.move();
      return { enclave, queries, outputs, [Symbol.asyncDispose]: () => running.disposeAsync() };
    },
    chain: {
      role: "fog-ledger-router",
      status: ({ queries, outputs }) => outputs?.limitStatus(queries.chainStatus) ?? queries.chainStatus,
    },
    waitStatus: ({ queries: { waitStatus }, outputs }) =>
      waitStatus && (outputs?.limitStatus(waitStatus) ?? waitStatus),
    routes: (rpc, running, checks) => addClientServices(rpc, { service: running, provider, checks, log }),
  });
  const addShard = shardAdder(service.queries, shardOf);
  return { ...server, adminRoutes: (rpc) => rpc.service(LedgerRouterAdminAPI, { addShard }) };
}
