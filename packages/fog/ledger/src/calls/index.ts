export { KEY_IMAGE_QUERY_BYTES, ledgerEnclave, outputCalls } from "./declaration.ts";
export type { MapSize, SpentBlocks } from "./messages.ts";
export {
  countTiers,
  MAX_OUTPUT_CAPACITY,
  type NewOutputs,
  OUTPUT_KEY_SIZE,
  OUTPUT_VALUE_SIZE,
  planOutputMap,
  SIGNED_CAPACITY_VARIABLE,
  TILE_LEVELS,
} from "./output-map.ts";
export { KEY_IMAGE_LENGTH, MAX_KEY_IMAGES, packSpends, SPEND_LENGTH, type SpentBlock } from "./spends.ts";
