export { ArchiveBlockDecoder } from "./archive-block-decoder.ts";
export type { MergedRun } from "./archive-rotation.ts";
