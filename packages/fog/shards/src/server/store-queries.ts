import { Code, type HandlerContext } from "@connectrpc/connect";
import type { NonceMessage } from "@mobilecoin-ts/attestation";
import { formatShardBlocks } from "../shard-blocks.ts";
import type { SingleStoreOptions } from "./client-queries.ts";
import { QueryQueue, queryCost } from "./query-queue.ts";
import type { StoreConnection, StoreReply } from "./store-connection.ts";
import { BLOCK_COUNT_HEADER, BLOCK_RANGE_HEADER, PARTITIONS_HEADER } from "./store-messages.ts";

const NO_QUERY = { aad: new Uint8Array(0), data: new Uint8Array(0) };

/**
 * Returns a store's handler for the queries of remote routers. It queues each query and reports the store's height,
 * block range and partition count in response headers. An overloaded store responds with RESOURCE_EXHAUSTED, so that
 * the router tries another replica.
 */
export function routerQueryHandler(
  store: () => Pick<StoreConnection, "query">,
  {
    service,
    metrics,
    bytesPerLookup,
    partitions = 1,
  }: Pick<SingleStoreOptions, "service" | "metrics" | "bytesPerLookup" | "partitions">,
): (queries: readonly NonceMessage[], context: HandlerContext) => Promise<StoreReply> {
  const queue = new QueryQueue({
    service,
    metrics,
    partitions: () => partitions,
    overloadCode: Code.ResourceExhausted,
  });
  return async (queries, context) => {
    const messages = queries.map(({ aad, channelId, data, nonce }) => ({ aad, channelId, data, nonce }));
    // All messages are copies of one query, and the store runs only one of them.
    const cost = queryCost(messages[0] ?? NO_QUERY, bytesPerLookup);
    const caller = { signal: context.signal, timeoutMs: context.timeoutMs() };
    const reply = await queue.query(cost, caller, () => store().query(messages));
    if (reply.blockCount !== undefined) context.responseHeader.set(BLOCK_COUNT_HEADER, `${reply.blockCount}`);
    if (reply.blocks !== undefined)
      context.responseHeader.set(BLOCK_RANGE_HEADER, formatShardBlocks(reply.blocks));
    if (partitions > 1) context.responseHeader.set(PARTITIONS_HEADER, `${partitions}`);
    return reply;
  };
}
