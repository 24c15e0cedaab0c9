export { appendDownloads } from "./append/append-downloads.ts";
export { prepareFiles } from "./append/append-tasks.ts";
export { type BlockSupply, MAX_CONCURRENT_FETCHES, prepareDownloads } from "./append/download-queue.ts";
export { blockRowsCodec, type PreparedBlock, prepareBlock } from "./append/prepared-block.ts";
export { METADATA_SINCE_VERSION } from "./append/range-writer.ts";
export { convertLedger } from "./convert-ledger.ts";
export { scanRows } from "./scan-rows.ts";
export { findSpaceWarning } from "./space-warning.ts";
export { readUsualSignedAt } from "./usual-encodings.ts";
