export { greatest, subtractRanges } from "./block-ranges.ts";
export type { ChainMark } from "./chain-marks.ts";
export type { IngestCoordination } from "./ingest-coordination.ts";
export type { FetchedRecords } from "./ingested-blocks.ts";
export { findKey, firstUnscannedBlock, isOutstanding } from "./ingress-keys.ts";
export {
  decideKeyChange,
  KeyChangeError,
  type KeyClaim,
  type KeyLoss,
  type KeyRequest,
} from "./key-rules.ts";
export type { Lease, LeaseRecord } from "./leases.ts";
export { PARTIAL_DUMP, readSchemaState } from "./schema-state.ts";
