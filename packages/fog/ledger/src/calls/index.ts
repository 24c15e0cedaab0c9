export { KEY_IMAGE_QUERY_BYTES, ledgerEnclave, outputCalls } from "./declaration.ts";
export type { MapSize, SpentBlocks } from "./messages.ts";
export {
  countTiers,
  MAX_OUTPUT_CAPACITY,
  type NewOutputs,
  OUTPUT_KEY_SIZE,
  PAGE_SIZE,
  planOutputMaps,
  SIGNED_CAPACITY_VARIABLE,
  TILE_LEVELS,
  TILE_SIZE,
  TILE_WIDTH,
} from "./output-map.ts";
export { OUTPUT_RECORD_LENGTH, packOutput } from "./output-record.ts";
export { KEY_IMAGE_LENGTH, MAX_KEY_IMAGES, SPEND_LENGTH } from "./spends.ts";
