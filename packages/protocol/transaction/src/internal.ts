export { readChangeIndex, SCANNED_SUBADDRESSES, writeChangeIndex } from "./memos/change-index.ts";
