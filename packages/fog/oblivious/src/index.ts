export { ObliviousError } from "./error.ts";
export { listMapMemories } from "./map-memories.ts";
export {
  LOOK_UP_CODES,
  type LookUpAnswers,
  ObliviousMap,
  type ObliviousMapOptions,
} from "./oblivious-map.ts";
export { outsideMemory } from "./outside-memory.ts";
export { createPartitionTasks, type PartitionThreads } from "./partitions/partition.ts";
export { type Awaitable, createStoreMap, mapResult, type StoreMap } from "./partitions/store-map.ts";
