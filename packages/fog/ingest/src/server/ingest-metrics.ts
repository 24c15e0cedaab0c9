import type { OpMetrics } from "@mobilecoin-ts/service";

/** The ingest metrics. All but `blocks_lost_count` and `invocation_count` also exist in the reference implementation. */
export type IngestMetrics = OpMetrics<{
  readonly gauge:
    | "last_processed_block_index"
    | "last_published_pubkey_expiry"
    | "invocation_count"
    | "mode"
    | "mode_is_idle"
    | "mode_is_active"
    | "enclave_attestation_evidence_timestamp";
  readonly counter: "blocks_processed_count" | "blocks_lost_count";
  readonly duration: "process_next_block_time" | "ingest_txs_time" | "db_add_block_data_time";
}>;
