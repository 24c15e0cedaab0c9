/*
 * Every metric that the reference records, with its name, type, labels, buckets and source location. A running network is
 * checked against this list. Metrics that the reference declares but never records are in docs/reference/metrics.md.
 */

/** The default histogram bucket bounds. */
export const DEFAULT_BUCKETS: readonly number[] = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];

export interface ReferenceMetric {
  readonly name: string;
  readonly type: "counter" | "gauge" | "histogram";
  /** The labels other than `op`. */
  readonly labels: readonly string[];
  /** The value of the `op` label, if the metric has one. */
  readonly op?: string;
  readonly buckets?: readonly number[];
  /** The source file and function in the reference. */
  readonly observedIn: string;
  /** The test that covers the metric, if the test network does not produce it. */
  readonly shownBy?: string;
}

/** Maps each operation to its source location, optionally followed by ` | ` and the test that covers it. */
type Operations = Readonly<Record<string, string>>;

interface OpGroup {
  readonly gauge?: Operations;
  readonly counter?: Operations;
  readonly duration?: Operations;
}

/**
 * Returns the metrics that the reference's `OpMetrics` creates for a group. @param labels The labels other than `op`.
 */
function operations(
  group: string,
  { gauge, counter, duration }: OpGroup,
  labels: readonly string[] = [],
): ReferenceMetric[] {
  const all = (name: string, type: ReferenceMetric["type"], ops: Operations = {}) =>
    Object.entries(ops).map(([op, where]) => ({ name, type, labels, op, ...parseLocation(where) }));
  return [
    ...all(`${group}_gauge`, "gauge", gauge),
    ...all(group, "counter", counter),
    ...all(`${group}_duration`, "histogram", duration),
  ];
}

function parseLocation(where: string): Pick<ReferenceMetric, "observedIn" | "shownBy"> {
  const [observedIn = "", shownBy] = where.split(" | ");
  return shownBy === undefined ? { observedIn } : { observedIn, shownBy };
}

const GRPC = "util/grpc/src/lib.rs send_result";

/** Returns the reference's RPC metrics: requests and durations per service, and errors and status codes per program. */
function calls(service: string | undefined, program: string, shownBy?: string): ReferenceMetric[] {
  const shown = shownBy === undefined ? {} : { shownBy };
  const requests = (group: string, observedIn: string): ReferenceMetric[] => [
    { name: `${group}_num_req`, type: "counter", labels: ["method"], observedIn, ...shown },
    { name: `${group}_duration`, type: "histogram", labels: ["method"], observedIn, ...shown },
  ];
  const responses = { observedIn: GRPC, ...shown };
  return [
    ...(service === undefined ? [] : requests(service, "each method of the service")),
    ...requests(`${program}_grpc`, "util/grpc/src/{admin,build_info,health}_service.rs"),
    { name: `${program}_grpc_num_error`, type: "counter", labels: ["method"], ...responses },
    {
      name: `${program}_grpc_num_status_code`,
      type: "counter",
      labels: ["method", "status_code"],
      ...responses,
    },
  ];
}

const WORKER = "consensus/service/src/byzantine_ledger/worker.rs";
const TX_MANAGER = "consensus/service/src/tx_manager/mod.rs";
const CLIENT_API = "consensus/service/src/api/client_api_service.rs";
const LEDGER = "ledger/db/src/ledger_db.rs";
const REPORT_CACHE = "sgx/report-cache/untrusted/src/lib.rs";
const INGEST = "fog/ingest/server/src/controller.rs";
const VIEW = "fog/view/server/src/server.rs";
const VIEW_FETCHER = "fog/view/server/src/db_fetcher.rs";
const ROUTER_TEST = "packages/fog/shards/src/server/shard-router.network.test.ts";
const OVERSEER = "fog/overseer/server/src/metrics/mod.rs";
const OVERSEER_TEST = "packages/fog/ingest/src/overseer/overseer.network.test.ts";
const WATCHER = "watcher/src/watcher.rs collect_metrics";
const WATCHER_TEST = "packages/node/ledger-sync/src/watcher/watcher.network.test.ts";
const MOBILECOIND_TEST = "packages/wallet/service/src/api/mobilecoind/mobilecoind.network.test.ts";

const ledgerDb = [
  ...operations(
    "ledger_db",
    {
      gauge: {
        num_blocks: `${LEDGER} append_block, update_metrics`,
        num_txos: `${LEDGER} append_block, update_metrics`,
        db_file_size: `${LEDGER} append_block, update_metrics`,
      },
      duration: { append_block: `${LEDGER} append_block` },
    },
    ["db_path"],
  ),
  ...operations(
    "ledger_db_counter",
    {
      counter: {
        blocks_written_count: `${LEDGER} append_block`,
        txo_written_count: `${LEDGER} append_block`,
      },
    },
    ["db_path"],
  ),
];

/** Returns the metrics of a Fog router. */
function router(service: "fog_view" | "fog_ledger", handler: string): ReferenceMetric[] {
  const metric = (
    what: string,
    type: ReferenceMetric["type"],
    where: string,
    labels: readonly string[] = [],
  ): ReferenceMetric => ({
    name: `${service}_router_${what}`,
    type,
    labels,
    observedIn: `${handler} ${where}`,
  });
  return [
    {
      ...metric("store_query_requests", "histogram", "query_shard", ["store_uri", "status"]),
      shownBy: ROUTER_TEST,
    },
    metric("bulk_query_retry", "counter", "query_shards"),
    metric("bulk_query_requests", "histogram", "handle_query_request"),
    metric("auth_client_requests", "counter", "handle_auth_request"),
  ];
}

/** The metrics by our command name, which the test also uses as the scrape target. */
export const REFERENCE_METRICS = {
  consensus: [
    ...operations("consensus_scp", {
      gauge: {
        consensus_msgs_from_network_queue_size: "consensus/service/src/background_work_queue.rs",
        byzantine_ledger_msg_queue_size: "consensus/service/src/byzantine_ledger/mod.rs",
        cur_num_pending_values: `${WORKER} update_cur_metrics`,
        cur_slot_num: `${WORKER} update_cur_metrics`,
        cur_slot_phase: `${WORKER} update_cur_metrics`,
        cur_slot_num_voted_nominated: `${WORKER} update_cur_metrics`,
        cur_slot_num_accepted_nominated: `${WORKER} update_cur_metrics`,
        cur_slot_num_confirmed_nominated: `${WORKER} update_cur_metrics`,
        cur_slot_nomination_round: `${WORKER} update_cur_metrics`,
        cur_slot_ballot_counter: `${WORKER} update_cur_metrics`,
        prev_slot_number: `${WORKER} complete_current_slot`,
        prev_slot_ended_at: `${WORKER} complete_current_slot`,
        prev_slot_num_ext_vals: `${WORKER} complete_current_slot`,
        prev_num_pending_values: `${WORKER} complete_current_slot`,
        tx_cache_num_entries: `${TX_MANAGER} insert, remove_expired`,
        enclave_attestation_evidence_timestamp: REPORT_CACHE,
      },
      counter: {
        tx_externalized_count: `${WORKER} complete_current_slot`,
        add_tx_initiated: `${CLIENT_API} handle_proposed_tx`,
        add_tx: `${CLIENT_API} handle_proposed_tx`,
        propose_mint_config_tx_initiated: `${CLIENT_API} handle_propose_mint_config_tx`,
        propose_mint_config_tx: `${CLIENT_API} handle_propose_mint_config_tx`,
        propose_mint_tx_initiated: `${CLIENT_API} handle_propose_mint_tx`,
        propose_mint_tx: `${CLIENT_API} handle_propose_mint_tx`,
      },
      duration: {
        well_formed_check_time: `${TX_MANAGER} is_well_formed`,
        validate_tx_time: `${TX_MANAGER} validate`,
      },
    }),
    {
      name: "pending_value_processing_time",
      type: "histogram",
      labels: [],
      buckets: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 15, 20, 25, 30, 45, 60],
      observedIn: `${WORKER} complete_current_slot`,
    },
    {
      name: "consensus_service_tx_validation_errors",
      type: "counter",
      labels: ["err"],
      observedIn: `${CLIENT_API} handle_proposed_tx, and for transactions from peers`,
      shownBy: "packages/node/consensus/src/node/node-metrics.test.ts",
    },
    ...calls("consensus_service", "consensus_service"),
    ...ledgerDb,
  ],
  "fog-ingest": [
    ...operations("fog_ingest", {
      gauge: {
        last_processed_block_index: `${INGEST} process_next_block`,
        last_published_pubkey_expiry: `${INGEST} publish_report`,
        enclave_attestation_evidence_timestamp: REPORT_CACHE,
        mode_is_idle: "fog/ingest/server/src/controller_state.rs",
        mode_is_active: "fog/ingest/server/src/controller_state.rs",
        mode: "fog/ingest/server/src/controller_state.rs",
      },
      counter: { blocks_processed_count: `${INGEST} process_next_block` },
      duration: {
        process_next_block_time: `${INGEST} process_next_block`,
        ingest_txs_time: `${INGEST} process_next_block`,
        db_add_block_data_time: `${INGEST} process_next_block`,
      },
    }),
    ...calls("fog_ingest_service", "fog_ingest_server"),
  ],
  "fog-view": [
    ...operations("fog_view", {
      gauge: {
        enclave_attestation_evidence_timestamp: REPORT_CACHE,
        highest_processed_block_count: `${VIEW} update_highest_processed_block_count`,
        last_known_block_count: VIEW,
        last_known_block_cumulative_txo_count: VIEW,
        db_fetcher_num_queued_records: VIEW_FETCHER,
      },
      counter: {
        blocks_fetched_count: `${VIEW_FETCHER} load_block_data`,
        txos_fetched_count: `${VIEW_FETCHER} load_block_data`,
        blocks_added_count: `${VIEW} add_records_to_enclave`,
        txos_added_count: `${VIEW} add_records_to_enclave`,
      },
      duration: {
        enclave_add_records_time: `${VIEW} add_records_to_enclave`,
        get_tx_outs_by_block_time: `${VIEW_FETCHER} load_block_data`,
        load_ingress_keys_time: `${VIEW_FETCHER} load_ingress_keys`,
        load_missing_block_ranges_time: `${VIEW_FETCHER} load_missing_block_ranges`,
      },
    }),
    ...router("fog_view", "fog/view/server/src/router_request_handler.rs"),
    ...calls("fog_view_service", "fog_view_router"),
  ],
  "fog-ledger": [
    ...operations("fog_ledger", {
      gauge: { enclave_attestation_evidence_timestamp: REPORT_CACHE },
      counter: {
        blocks_added_count: "fog/ledger/server/src/db_fetcher.rs",
        keyimages_fetched_count: "fog/ledger/server/src/db_fetcher.rs",
      },
      duration: { enclave_add_records_time: "fog/ledger/server/src/db_fetcher.rs" },
    }),
    ...router("fog_ledger", "fog/ledger/server/src/router_handlers.rs"),
    ...calls("fog_ledger_service", "ledger_router"),
  ],
  "fog-report": calls("fog_report_service", "report_server"),
  "fog-overseer": operations("fog_overseer", {
    gauge: {
      ingress_key_count: `${OVERSEER} | ${OVERSEER_TEST}`,
      egress_key_count: `${OVERSEER} | ${OVERSEER_TEST}`,
      active_node_count: `${OVERSEER} | ${OVERSEER_TEST}`,
      idle_node_count: `${OVERSEER} | ${OVERSEER_TEST}`,
    },
    counter: { unresponsive_node_count: `${OVERSEER} | ${OVERSEER_TEST}` },
  }),
  watcher: [
    ...operations("watcher", { gauge: { ledger_block_height: `${WATCHER} | ${WATCHER_TEST}` } }),
    ...operations("watcher_peer", { gauge: { watcher_blocks_synced: `${WATCHER} | ${WATCHER_TEST}` } }, [
      "remote_responder_id",
    ]),
  ],
  mobilecoind: calls(undefined, "mobilecoind", MOBILECOIND_TEST),
} as const satisfies Readonly<Record<string, readonly ReferenceMetric[]>>;
