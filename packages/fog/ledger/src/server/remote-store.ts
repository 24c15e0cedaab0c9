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
import { FogLedgerWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { KeyImageStoreAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";

/** Creates a shard from a key image store's URI. @throws ShardError `ShardUri`, `ShardBlocks` */
export function keyImageShard(uri: string, access: StoreAccess): Shard {
  return shardAt("keyImageStore", uri, (address) => remoteStore(address, access));
}

function remoteStore(uri: ServiceUri, access: StoreAccess): StoreConnection {
  const transport = storeTransport(uri, access);
  const store = createClient(KeyImageStoreAPI, transport);
  const waits = createClient(FogLedgerWaitAPI, transport);
  return {
    auth: async (request) => (await store.auth({ data: request })).data,
    async query(queries, signal) {
      const { response, ...reported } = await callStore(signal, (options) =>
        store.multiKeyImageStoreQuery({ queries: [...queries] }, options),
      );
      const { responderId } = new ServiceUri("keyImageStore", response.storeUri);
      return { answer: storeAnswerFromApi(response), responderId, ...reported };
    },
    waitForBlock: async (blockCount) => (await waits.waitForBlock({ blockCount })).blockCount,
    close: () => transport.close(),
  };
}
