export { type PackedRecords, viewEnclave } from "./declaration.ts";
export { type StoreEvent, type StoreState, type ViewHeights, viewHeights } from "./store-state.ts";
