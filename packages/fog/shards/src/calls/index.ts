export {
  type AddressedQuery,
  type OpenedQuery,
  type RepeatedQuery,
  type RouterMessages,
  type ShardReplies,
  type ShardReply,
  shardCalls,
} from "./shard-calls.ts";
