import { chosen, type Dashboard, type Panel, perSecond, quantile } from "./dashboard.ts";

const scp = (op: string) => chosen(`consensus_scp_gauge{op="${op}"}`);
const ingest = (op: string) => chosen(`fog_ingest_gauge{op="${op}"}`);

/** Calls of a group of metrics by method, their errors, and how long they take. */
function calls(service: string, program: string): Panel[] {
  return [
    {
      title: "Calls by method",
      unit: "reqps",
      queries: { "{{method}}": `sum by (method) (${perSecond(`${service}_num_req`)})` },
    },
    {
      title: "Failed calls by status",
      unit: "reqps",
      queries: {
        "{{method}} {{status_code}}": `sum by (method, status_code) (${perSecond(`${program}_grpc_num_status_code`, 'status_code!="0-OK"')}) > 0`,
      },
      isQuietWhenWell: true,
    },
    {
      title: "Time to answer, 95 of 100 calls",
      unit: "s",
      queries: { "{{method}}": quantile(0.95, `${service}_duration`, "method") },
    },
  ];
}

const consensus: Dashboard = {
  name: "consensus",
  title: "MobileCoin: consensus",
  rows: [
    {
      title: "The network",
      panels: [
        {
          title: "Blocks",
          description: "Nodes whose line is lower than the others are behind.",
          unit: "none",
          queries: { "{{instance}}": scp("cur_slot_num") },
        },
        {
          title: "Transactions in blocks",
          unit: "ops",
          queries: { "{{instance}}": perSecond("consensus_scp", 'op="tx_externalized_count"') },
        },
        {
          title: "From submission to block",
          description: "Half of all payments, and 95 of 100.",
          unit: "s",
          queries: {
            half: quantile(0.5, "pending_value_processing_time"),
            "95 of 100": quantile(0.95, "pending_value_processing_time"),
          },
        },
        {
          title: "Payments that wait for a block",
          description: "A node refuses more than 500.",
          unit: "none",
          queries: { "{{instance}}": scp("cur_num_pending_values") },
        },
        {
          title: "Accepts payments",
          unit: "bool_yes_no",
          queries: { "{{instance}}": scp("is_serving") },
        },
        {
          title: "Refused transactions by reason",
          unit: "ops",
          queries: {
            "{{err}}": `sum by (err) (${perSecond("consensus_service_tx_validation_errors")})`,
          },
          isQuietWhenWell: true,
        },
      ],
    },
    {
      title: "Agreement",
      panels: [
        {
          title: "Rounds of nomination",
          description: "Many rounds: nodes do not hear from each other.",
          unit: "none",
          queries: { "{{instance}}": scp("cur_slot_nomination_round") },
        },
        {
          title: "Ballot counter",
          unit: "none",
          queries: { "{{instance}}": scp("cur_slot_ballot_counter") },
        },
        {
          title: "Messages that wait to be read",
          unit: "none",
          queries: { "{{instance}}": scp("byzantine_ledger_msg_queue_size") },
        },
        {
          title: "Time to check a transaction, 95 of 100",
          unit: "s",
          queries: { "{{op}}": quantile(0.95, "consensus_scp_duration", "op") },
        },
        {
          title: "Time to append a block, 95 of 100",
          unit: "s",
          queries: { "{{instance}}": quantile(0.95, "ledger_db_duration", "instance") },
        },
        {
          title: "Size of the ledger",
          unit: "bytes",
          queries: { "{{instance}}": chosen('ledger_db_gauge{op="db_file_size"}') },
        },
      ],
    },
    { title: "Calls", panels: calls("consensus_service", "consensus_service") },
  ],
};

const fog: Dashboard = {
  name: "fog",
  title: "MobileCoin: Fog",
  rows: [
    {
      title: "Payments to users",
      panels: [
        {
          title: "Blocks that users can see",
          description: "Ledger, ingest and view should be one line.",
          unit: "none",
          queries: {
            ledger: 'max(ledger_db_gauge{op="num_blocks",$network})',
            ingest: 'max(fog_ingest_gauge{op="last_processed_block_index",$network}) + 1',
            "view {{instance}}": chosen('fog_view_gauge{op="highest_processed_block_count"}'),
          },
        },
        {
          title: "Blocks until the published key runs out",
          unit: "none",
          queries: {
            blocks:
              'max(fog_ingest_gauge{op="last_published_pubkey_expiry",$network}) - max(ledger_db_gauge{op="num_blocks",$network})',
          },
        },
        {
          title: "Active ingest servers",
          description: "One, but while keys are rotated.",
          unit: "none",
          queries: { "{{instance}}": ingest("mode_is_active") },
        },
        {
          title: "Records that wait for view's enclave",
          unit: "none",
          queries: { "{{instance}}": chosen('fog_view_gauge{op="db_fetcher_num_queued_records"}') },
        },
        {
          title: "Time for a block, 95 of 100",
          unit: "s",
          queries: { "ingest {{op}}": quantile(0.95, "fog_ingest_duration", "op") },
        },
        {
          title: "Time to find a user's records, 95 of 100",
          unit: "s",
          queries: {
            view: quantile(0.95, "fog_view_router_bulk_query_requests"),
            ledger: quantile(0.95, "fog_ledger_router_bulk_query_requests"),
          },
        },
      ],
    },
    { title: "Calls: view", panels: calls("fog_view_service", "fog_view_router") },
    { title: "Calls: ledger", panels: calls("fog_ledger_service", "ledger_router") },
    { title: "Calls: report", panels: calls("fog_report_service", "report_server") },
  ],
};

const around: Dashboard = {
  name: "around",
  title: "MobileCoin: archives, wallet service, explorer",
  rows: [
    {
      title: "Archives",
      panels: [
        {
          title: "Blocks that are still to publish",
          unit: "none",
          queries: {
            "{{instance}}":
              'ledger_db_gauge{op="num_blocks",$network} - on (network, instance) ledger_distribution_gauge{op="published_blocks",$network}',
          },
        },
        {
          title: "Last block of each archive",
          unit: "none",
          queries: {
            "{{remote_responder_id}}": 'watcher_peer_gauge{op="watcher_blocks_synced",$network}',
          },
        },
        {
          title: "Broken rules",
          unit: "none",
          queries: { "{{instance}}": chosen('watcher{op="violations"}') },
        },
      ],
    },
    {
      title: "Wallet service",
      panels: [
        {
          title: "Blocks",
          unit: "none",
          queries: {
            "network {{instance}}": chosen("wallet_service_network_blocks"),
            "read {{instance}}": chosen("wallet_service_local_blocks"),
            "scanned {{instance}}": chosen("wallet_service_synced_blocks"),
          },
        },
        {
          title: "Payments that wait",
          unit: "none",
          queries: { "{{instance}}": chosen("wallet_service_pending_payments") },
        },
        {
          title: "Deposits and payments an hour",
          unit: "none",
          queries: {
            deposits: "sum(increase(wallet_service_deposits_total{$network}[1h]))",
            "payments {{outcome}}":
              "sum by (outcome) (increase(wallet_service_payments_total{$network}[1h]))",
          },
        },
      ],
    },
    {
      title: "Explorer",
      panels: [
        {
          title: "Blocks",
          unit: "none",
          queries: {
            "ledger {{instance}}": chosen("explorer_ledger_blocks"),
            "shown {{instance}}": chosen("explorer_blocks"),
          },
        },
        {
          title: "Requests by status",
          unit: "reqps",
          queries: { "{{status}}": `sum by (status) (${perSecond("explorer_requests_total")})` },
        },
        {
          title: "Who listens to new blocks",
          unit: "none",
          queries: { "{{instance}}": chosen("explorer_listeners") },
        },
      ],
    },
    {
      title: "Processes",
      panels: [
        {
          title: "Processor",
          unit: "percentunit",
          queries: { "{{job}} {{instance}}": perSecond("process_cpu_seconds_total") },
        },
        {
          title: "Memory",
          unit: "bytes",
          queries: { "{{job}} {{instance}}": chosen("process_resident_memory_bytes") },
        },
        {
          title: "Delay of the event loop, 99 of 100",
          unit: "s",
          queries: { "{{job}} {{instance}}": chosen("nodejs_eventloop_lag_p99_seconds") },
        },
      ],
    },
  ],
};

export const DASHBOARDS: readonly Dashboard[] = [consensus, fog, around];
