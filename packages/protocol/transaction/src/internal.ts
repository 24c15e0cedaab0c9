export { deriveGiftTargetKey, findGiftKey, findKeySource, recoverOwnKey } from "./gift-codes/gift-key.ts";
export { readChangeIndex, SCANNED_SUBADDRESSES, writeChangeIndex } from "./memos/change-index.ts";
export { findMinimumFee } from "./tx/fee-map.ts";
