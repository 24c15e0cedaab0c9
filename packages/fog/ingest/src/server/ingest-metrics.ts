import type { OpMetrics } from "@mobilecoin-ts/service";

/** The ingest metrics. The reference lacks `blocks_lost_count`, `invocation_count` and `takeover_count`. */
export type IngestMetrics = OpMetrics<{
  readonly gauge:
    | "last_processed_block_index"
    | "last_published_pubkey_expiry"
    | "invocation_count"
    | "mode"
    | "mode_is_idle"
    | "mode_is_active"
    | "enclave_attestation_evidence_timestamp";
  readonly counter: "blocks_processed_count" | "blocks_lost_count" | "takeover_count";
  readonly duration: "process_next_block_time" | "ingest_txs_time" | "db_add_block_data_time";
}>;
