export { readChangeIndex, SCANNED_SUBADDRESSES, writeChangeIndex } from "./memos/change-index.ts";
export { addIf, lessMask, subtractIf, swapIf, zeroMask } from "./secret-integers.ts";
export { findMinimumFee } from "./tx/fee-map.ts";
