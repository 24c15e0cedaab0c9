export {
  type AddressedQuery,
  type OpenedQuery,
  type RouterMessages,
  type ShardReplies,
  type ShardReply,
  shardCalls,
} from "./shard-calls.ts";
