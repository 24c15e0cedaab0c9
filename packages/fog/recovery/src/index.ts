export type { BlockRange } from "./block-ranges.ts";
export { RecoveryError, type RecoveryErrorCode } from "./error.ts";
export type { AddedBlock, BlockFacts, BlockRecords, IngestedBlock } from "./ingested-blocks.ts";
export type {
  IngressKeyFilter,
  IngressKeyRecord,
  IngressKeyStatus,
  SavedIngressKey,
} from "./ingress-keys.ts";
export type { IngestableRange, NewInvocation } from "./invocations.ts";
export type { PostgresOptions } from "./postgres.ts";
export { type DurableReader, RecoveryDatabase } from "./recovery-database.ts";
export { findAwaitedStandbys, findReplicationRisks, readReplication } from "./replication.ts";
export type { NewReport, StoredReport } from "./reports.ts";
export type { ScanPosition } from "./scan-position.ts";
export { NO_EVENTS, type UserEvent, type UserEvents } from "./user-events.ts";
