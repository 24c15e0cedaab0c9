export type { MergedRun } from "./archive-rotation.ts";
