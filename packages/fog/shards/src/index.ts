export type { BlockRange } from "@mobilecoin-ts/fog";
export { ShardError } from "./error.ts";
export { shardAdder } from "./server/add-shard.ts";
export { type ClientQueries, singleStore } from "./server/client-queries.ts";
export { type Shard, shardAt } from "./server/shard.ts";
export { ShardRouter, type ShardRouterOptions } from "./server/shard-router.ts";
export {
  type CombinedServerOptions,
  DEFAULT_MANIFEST_CAPACITY,
  MAX_PARTITIONS,
  type PartitionOptions,
  type ShardServer,
  type ShardServerKind,
  type ShardServerOptions,
  startShardServer,
} from "./server/shard-server.ts";
export { parseShardBlocks } from "./server/sharding-strategy.ts";
export {
  answerOf,
  type StoreAnswer,
  type StoreConnection,
  type StoreReply,
} from "./server/store-connection.ts";
export { callStore, MAX_ROUTER_REQUEST_BYTES, storeAnswerFromApi } from "./server/store-messages.ts";
export { routerQueryHandler } from "./server/store-queries.ts";
export { type StoreGauge, StoreStatus } from "./server/store-status.ts";
export { type StoreAccess, storeTransport } from "./server/store-transport.ts";
export { ALL_BLOCKS, formatShardBlocks } from "./shard-blocks.ts";
