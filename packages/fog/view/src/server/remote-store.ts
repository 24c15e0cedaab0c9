import { createClient } from "@connectrpc/connect";
import {
  callStore,
  type Shard,
  type StoreAccess,
  type StoreConnection,
  shardAt,
  storeAnswerFromApi,
  storeTransport,
} from "@mobilecoin-ts/fog-shards";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { FogViewWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { FogViewStoreAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { SEARCH_KEY_LIMIT_HEADER } from "@mobilecoin-ts/wire/internal";

/** Creates a shard from a remote view store's URI. @throws ShardError `ShardUri`, `ShardBlocks` */
export function viewShard(uri: string, access: StoreAccess): Shard {
  return shardAt("fogViewStore", uri, (address) => remoteStore(address, access));
}

function remoteStore(uri: ServiceUri, access: StoreAccess): StoreConnection {
  const transport = storeTransport(uri, access);
  const store = createClient(FogViewStoreAPI, transport);
  const waits = createClient(FogViewWaitAPI, transport);
  return {
    auth: async (request) => (await store.auth({ data: request })).data,
    async query(queries, signal) {
      const { response, ...reported } = await callStore(
        signal,
        (options) => store.multiViewStoreQuery({ queries: [...queries] }, options),
        SEARCH_KEY_LIMIT_HEADER,
      );
      const { storeUri, blockRange } = response;
      return {
        ...reported,
        answer: storeAnswerFromApi(response),
        responderId: new ServiceUri("fogViewStore", storeUri).address,
        ...(blockRange === undefined ? {} : { blocks: blockRange }),
      };
    },
    waitForBlock: async (blockCount) => (await waits.waitForBlock({ blockCount })).blockCount,
    close: () => transport.close(),
  };
}
