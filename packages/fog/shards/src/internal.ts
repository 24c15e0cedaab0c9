export {
  type ContentsSource,
  describeChain,
  type SignedBlocks,
  type SigningChain,
} from "./server/held-contents.ts";
export { pipeBatches } from "./server/pipe-batches.ts";
export { type Caller, QueryQueue, queryCost } from "./server/query-queue.ts";
export type { MapEntries } from "./server/shard-server.ts";
export { addWaitService, type WaitApi } from "./server/wait-service.ts";
