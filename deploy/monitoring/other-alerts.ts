import type { AlertGroup } from "./alert.ts";
import { NETWORK_BLOCKS } from "./fog-alerts.ts";

const EVIDENCE =
  '{__name__=~"(consensus_scp|fog_ingest|fog_view|fog_ledger)_gauge",op="enclave_attestation_evidence_timestamp"}';
const FAULTS = "2-UNKNOWN|8-RESOURCE_EXHAUSTED|13-INTERNAL|14-UNAVAILABLE|15-DATA_LOSS";
const STATUSES = '__name__=~".+_grpc_num_status_code"';

export const serverAlerts: AlertGroup = {
  name: "servers",
  title: "All servers",
  alerts: [
    {
      name: "ServerIsDown",
      when: "up == 0",
      lasting: "2m",
      severity: "critical",
      summary: "{{ $labels.job }} {{ $labels.instance }} does not answer Prometheus",
      todo: "See whether the process runs, and what it logged last. If it runs, its `--admin-listen-uri` is another one than Prometheus asks, or a firewall stands between.",
      example: { 'up{job="consensus",instance="a"}': "0x30" },
    },
    {
      name: "CallsFail",
      when: `sum by (network, job, instance) (rate({${STATUSES},status_code=~"${FAULTS}"}[5m])) / sum by (network, job, instance) (rate({${STATUSES}}[5m])) > 0.1`,
      lasting: "5m",
      severity: "warning",
      summary:
        "{{ $labels.job }} {{ $labels.instance }} fails {{ $value | humanizePercentage }} of all calls",
      todo: "The dashboard shows which methods, and by which status. `UNAVAILABLE` is a server that is starting or behind, `INTERNAL` a fault, whose reason is in the [log](messages.md#all-servers).",
      example: {
        'fog_view_router_grpc_num_status_code{instance="v",method="m",status_code="0-OK"}': "0+10x30",
        'fog_view_router_grpc_num_status_code{instance="v",method="m",status_code="13-INTERNAL"}': "0+10x30",
      },
    },
    {
      name: "EvidenceIsOld",
      when: `time() - ${EVIDENCE} > 72000`,
      lasting: "5m",
      severity: "critical",
      summary:
        "The enclave of {{ $labels.instance }} has had no new evidence for {{ $value | humanizeDuration }}",
      todo: "Clients and peers refuse evidence that is older than a day. See whether the service for quotes and collateral (`--pccs-url`) answers.",
      example: { 'fog_view_gauge{instance="v",op="enclave_attestation_evidence_timestamp"}': "-80000x30" },
    },
  ],
};

export const archiveAlerts: AlertGroup = {
  name: "archives",
  title: "Distribution and watcher",
  alerts: [
    {
      name: "ArchiveIsBehind",
      when: 'ledger_db_gauge{op="num_blocks"} - on (network, instance) ledger_distribution_gauge{op="published_blocks"} > 5',
      lasting: "5m",
      severity: "warning",
      summary: "{{ $labels.instance }} has {{ $value }} blocks still to publish",
      todo: "Nodes that fall behind, and everybody who keeps a ledger, read this archive. The log of `ledger-distribution` says what its destination answers: most often credentials that ran out.",
      example: {
        'ledger_db_gauge{op="num_blocks",instance="d",db_path="/l"}': "100+1x30",
        'ledger_distribution_gauge{op="published_blocks",instance="d"}': "90x30",
      },
    },
    {
      name: "ArchiveCannotBeRead",
      when: 'watcher_peer_gauge{op="is_readable"} == 0',
      lasting: "10m",
      severity: "warning",
      summary: "The watcher cannot read {{ $labels.remote_responder_id }}",
      todo: "Its log says why. Without the archive there are no times for blocks that only this node signed; tell its operator.",
      example: {
        'watcher_peer_gauge{op="is_readable",instance="w",remote_responder_id="https://one/"}': "0x30",
      },
    },
    {
      name: "WatcherIsBehind",
      when: `${NETWORK_BLOCKS} - 1 - on (network) group_right () watcher_peer_gauge{op="watcher_blocks_synced"} > 10`,
      lasting: "10m",
      severity: "warning",
      summary: "The watcher lacks {{ $value }} blocks of {{ $labels.remote_responder_id }}",
      todo: "That node publishes no blocks, or the watcher has only just begun. Fog's ingest servers wait for the times that the watcher finds.",
      example: {
        'ledger_db_gauge{op="num_blocks",instance="a"}': "100+1x30",
        'watcher_peer_gauge{op="watcher_blocks_synced",instance="w",remote_responder_id="https://one/"}':
          "80x30",
      },
    },
    {
      name: "ArchivesBreakARule",
      when: 'increase(watcher{op="violations"}[15m]) > 0',
      lasting: "0m",
      severity: "critical",
      summary: "An archive holds what no honest node publishes",
      todo: "`mobilecoin watcher report --watcher-db FOLDER` lists block, archive and rule. A signature or key that nothing vouches for may be a node whose enclave was changed; two chains are a reason to stop taking payments and to ask the other operators.",
      example: { 'watcher{op="violations",instance="w"}': "0x5 1x25" },
    },
  ],
};

export const walletAlerts: AlertGroup = {
  name: "wallet-service",
  title: "Wallet service",
  alerts: [
    {
      name: "DepositsAreSeenLate",
      when: "wallet_service_network_blocks - wallet_service_local_blocks > 10",
      lasting: "5m",
      severity: "critical",
      summary:
        "The wallet service {{ $labels.instance }} is {{ $value }} blocks behind: deposits are seen late",
      todo: "Its log says which nodes or archives do not answer. After a start with an empty folder it reads the whole ledger first.",
      example: {
        'wallet_service_network_blocks{instance="s"}': "100+1x30",
        'wallet_service_local_blocks{instance="s"}': "80x30",
      },
    },
    {
      name: "WalletServiceIsNotReady",
      when: "wallet_service_ready == 0",
      lasting: "10m",
      severity: "critical",
      summary:
        "The wallet service {{ $labels.instance }} is not keeping up with the network: balances and deposits are out of date",
      todo: "Check `sync_status` in `get_wallet_status`. `scanning` is expected after an import or a rescan; otherwise check the nodes, the archives or Fog.",
      example: { 'wallet_service_ready{instance="s"}': "0x30" },
    },
    {
      name: "AccountIsNotServed",
      when: "wallet_service_unserved_accounts > 0",
      lasting: "5m",
      severity: "critical",
      summary: "The wallet service {{ $labels.instance }} cannot find payments to {{ $value }} accounts",
      todo: "These accounts have no Fog, and the service has no ledger. Start it with `--ledger-db`. Its log lists the accounts.",
      example: { 'wallet_service_unserved_accounts{instance="s"}': "1x30" },
    },
    {
      name: "DepositsAreUncertain",
      when: "delta(wallet_service_uncertain_deposits[1h]) > 0",
      lasting: "15m",
      severity: "warning",
      summary:
        "The wallet service {{ $labels.instance }} has new outputs that may be either deposits or change",
      todo: "Sync key images if the account is view-only, then [review the remaining entries](../wallet-service/deposits.md#uncertain-entries).",
      example: { 'wallet_service_uncertain_deposits{instance="s"}': "0x2 1x40" },
    },
    {
      name: "WithdrawalsFail",
      when: 'increase(wallet_service_payments_total{outcome="failed"}[15m]) > 0',
      lasting: "0m",
      severity: "warning",
      summary: "{{ $value }} payments of {{ $labels.instance }} ended without being paid",
      todo: "They are in no block and never will be: it is safe to pay them again, by a new `idempotency_key`. `get_transaction_logs` says which, and why.",
      example: { 'wallet_service_payments_total{instance="s",outcome="failed"}': "0x5 1x25" },
    },
    {
      name: "WithdrawalsWait",
      when: "min_over_time(wallet_service_pending_payments[10m]) > 0 and changes(wallet_service_network_blocks[10m]) > 5",
      lasting: "5m",
      severity: "warning",
      summary: "Payments of {{ $labels.instance }} wait while blocks come",
      todo: "Many at a time is no fault. If the same ones wait, nodes refuse them: the service's log has the reason.",
      example: {
        'wallet_service_pending_payments{instance="s"}': "1x40",
        'wallet_service_network_blocks{instance="s"}': "100+1x40",
      },
    },
    {
      name: "NetworkDoesNotAnswer",
      when: "increase(wallet_service_network_failures_total[10m]) > 10",
      lasting: "5m",
      severity: "warning",
      summary: "Nodes or archives do not answer the wallet service {{ $labels.instance }}",
      todo: "Name more of them with `--peer` and `--tx-source-url`, and see whether this machine reaches them.",
      example: { 'wallet_service_network_failures_total{instance="s"}': "0+5x40" },
    },
    {
      name: "WrongApiKeys",
      when: 'rate(wallet_service_calls_total{outcome="refused"}[5m]) > 0.1',
      lasting: "5m",
      severity: "warning",
      summary: "Somebody calls the wallet service {{ $labels.instance }} without the right API key",
      todo: "After [a key was changed](../wallet-service/access.md) it is a program that has the old one. Otherwise find out who reaches the port.",
      example: {
        'wallet_service_calls_total{instance="s",method="get_accounts",outcome="refused"}': "0+60x30",
      },
    },
  ],
};

export const explorerAlerts: AlertGroup = {
  name: "explorer",
  title: "Explorer",
  alerts: [
    {
      name: "ExplorerIndexIsBehind",
      when: "explorer_ledger_blocks - explorer_blocks > 10",
      lasting: "10m",
      severity: "warning",
      summary: "The explorer {{ $labels.instance }} shows {{ $value }} blocks less than there are",
      todo: "At the first start that is usual. Later its disk is full or slow, or its log has an error.",
      example: {
        'explorer_ledger_blocks{instance="e"}': "100+1x40",
        'explorer_blocks{instance="e"}': "80x40",
      },
    },
    {
      name: "ExplorerLedgerStandsStill",
      when: `${NETWORK_BLOCKS} - on (network) group_right () explorer_ledger_blocks > 10`,
      lasting: "10m",
      severity: "warning",
      summary: "The ledger that the explorer {{ $labels.instance }} reads is {{ $value }} blocks behind",
      todo: "Whoever keeps the folder of `--ledger-db` has stopped: start `ledger-sync` or the node again.",
      example: {
        'ledger_db_gauge{op="num_blocks",instance="a"}': "100+1x40",
        'explorer_ledger_blocks{instance="e"}': "80x40",
      },
    },
    {
      name: "ExplorerFails",
      when: 'increase(explorer_requests_total{status="500"}[10m]) > 0',
      lasting: "0m",
      severity: "warning",
      summary: "The explorer {{ $labels.instance }} could not answer a request",
      todo: "The reason is in its log.",
      example: { 'explorer_requests_total{instance="e",status="500"}': "0x5 1x25" },
    },
  ],
};
