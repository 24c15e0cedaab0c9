export { ObliviousError, type ObliviousErrorCode } from "./error.ts";
export type { OutsideStorage } from "./external-nodes.ts";
export {
  LOOK_UP_CODES,
  type LookUpAnswers,
  ObliviousMap,
  type ObliviousMapOptions,
} from "./oblivious-map.ts";
export { outsideMemory } from "./outside-memory.ts";
