import { FAULTS, formatSelection } from "@mobilecoin-ts/operations/health";
import type { AlertGroup } from "./alert.ts";
import { declareAlert } from "./declared-alert.ts";

const CHANGE_ARCHIVES =
  "Run `mobilecoin fog status`, and check that the host can reach the network's nodes and archives. To use other archives, set `archives` in each host's `fog.toml`. Then change `fog_archives` and [run the playbook again](../operators/fog-go-live.md#run-the-playbook-again) or, if you installed Fog by hand, [restart the hosts](../operators/fog-maintenance.md#restart-a-host).";

export const archiveAlerts: AlertGroup = {
  name: "archives",
  title: "Distribution and watcher",
  alerts: [
    {
      name: "LedgerSyncIsStalled",
      when: FAULTS.syncStalled.promql,
      lasting: "2m",
      severity: "critical",
      summary:
        "{{ $labels.instance }} cannot follow the ledger ({{ $labels.cause }}), so it misses new blocks",
      fogHostTodo: CHANGE_ARCHIVES,
      todo: "The log names the peers or archives. See [A ledger copy is stalled](../operators/archives.md#a-ledger-copy-is-stalled).",
      example: { 'ledger_sync_stalled{instance="s",cause="noQuorum"}': "1x30" },
    },
    {
      ...declareAlert("LedgerSyncIsBehind"),
      todo: "Wait if the log shows a [long sync](../operators/archives.md#the-first-sync). Otherwise, check its peers, archives and disk.",
      example: {
        'chain_source_blocks{instance="a",role="ledger-sync"}': "100+1x30",
        'chain_served_blocks{instance="a",role="ledger-sync"}': "90x30",
      },
    },
    {
      name: "LedgerSyncPeerIsDown",
      when: FAULTS.syncPeerDown.promql,
      lasting: "15m",
      severity: "warning",
      summary: "{{ $labels.instance }} is getting no response from the node {{ $labels.peer }}",
      todo: "The [quorum](../operators/archives.md#the-quorum) tolerates one failure fewer. Check the route and notify the node's operator, or replace a retired node.",
      example: { 'ledger_sync_peer_up{instance="s",peer="node1:443"}': "0x30" },
    },
    {
      ...declareAlert("ArchiveIsBehind"),
      todo: "Check the log for errors from the destination, such as expired credentials. If the archive is lost, [restore it](../operators/archives.md#restore-an-archive), because lagging nodes and ledger copies need it.",
      example: {
        'ledger_db_gauge{op="num_blocks",instance="d",db_path="/l"}': "100+1x30",
        'ledger_distribution_gauge{op="published_blocks",instance="d"}': "90x30",
      },
    },
    {
      ...declareAlert("ArchiveCannotBeRead"),
      todo: "Send the logged reason to the archive's operator, who can [restore it](../operators/archives.md#restore-an-archive). Meanwhile, blocks that only this node signed have no timestamps.",
      example: {
        'watcher_peer_gauge{op="is_readable",instance="w",remote_responder_id="https://one/"}': "0x30",
      },
    },
    {
      ...declareAlert("WatcherReadsNoArchive"),
      fogHostTodo: CHANGE_ARCHIVES,
      todo: "Check the watcher's log, network and credentials. Fog servers that use it wait at the next block.",
      example: {
        'watcher_peer_gauge{op="is_readable",instance="w",remote_responder_id="https://one/"}': "0x30",
      },
    },
    {
      ...declareAlert("WatcherIsBehind"),
      todo: "Either that node is not publishing blocks, or the watcher is still doing its initial sync. Fog ingest servers wait for the watcher's block timestamps, so this can delay them.",
      example: {
        'ledger_db_gauge{op="num_blocks",instance="a"}': "100+1x30",
        'watcher_peer_gauge{op="watcher_blocks_synced",instance="w",remote_responder_id="https://one/"}':
          "80x30",
      },
    },
    {
      ...declareAlert("WatcherIsBehindOnAllArchives"),
      todo: "Wait if the log shows a first sync. Otherwise, check the archives in `--sources-path`, and that `ledger-distribution` is publishing to them. Fog servers wait for this watcher.",
      example: {
        'chain_source_blocks{instance="a",role="watcher"}': "100+1x30",
        'chain_served_blocks{instance="a",role="watcher"}': "90x30",
      },
    },
    {
      ...declareAlert("ArchivesBreakARule"),
      todo: "Run `mobilecoin watcher report --watcher-db DIRECTORY` to list the block, the archive and the violated rule. An unattested signature or key may mean that a node's enclave has changed. If the archives contain two different chains, stop accepting payments and contact the other operators.",
      example: { 'watcher{op="violations",instance="w"}': "0x5 1x25" },
    },
    {
      ...declareAlert("ArchivesHaveTwoChains"),
      todo: "Stop accepting payments, and run `mobilecoin watcher report --watcher-db DIRECTORY` to list the blocks and archives. Check that every source belongs to this network. If so, contact the other operators, and follow [Recover from a fork](../operators/restarts.md#recover-from-a-fork). The record survives a restart, so once the archives agree again, start the watcher with a new database and keep the old one as evidence.",
      example: { 'watcher_gauge{op="has_block_mismatch",instance="w"}': "1x30" },
    },
  ],
};

export const walletAlerts: AlertGroup = {
  name: "wallet-service",
  title: "Wallet service",
  alerts: [
    {
      ...declareAlert("DepositsAreSeenLate"),
      todo: "Request the service's `/health`, which names the nodes or archives that keep it from syncing. A service that starts with an empty data directory must first sync the whole ledger.",
      example: {
        'wallet_service_network_blocks{instance="s"}': "100+1x30",
        'wallet_service_local_blocks{instance="s"}': "80x30",
      },
    },
    {
      ...declareAlert("WalletServiceIsNotReady"),
      todo: "Check `sync_status` in `get_wallet_status`. `scanning` is expected after an import or a rescan. If it persists, search the log for `could not sync an account`, which names the account. For `storeUnavailable`, free disk space or repair the database. Otherwise, check the nodes, the archives or Fog.",
      example: { 'wallet_service_ready{instance="s"}': "0x30" },
    },
    {
      name: "AccountIsNotServed",
      when: "wallet_service_unserved_accounts > 0",
      lasting: "5m",
      severity: "critical",
      summary: "The wallet service {{ $labels.instance }} cannot find payments to {{ $value }} accounts",
      todo: "These accounts have no Fog, a Fog other than its network's, or too many subaddresses, and the service has no ledger to scan. Restart it with `--sync-ledger`, or with `--ledger-db` if another process syncs a ledger on its machine. Its log lists the affected accounts.",
      example: { 'wallet_service_unserved_accounts{instance="s"}': "1x30" },
    },
    {
      name: "MigratedBalanceDiffers",
      when: "wallet_service_migration_mismatches > 0 unless wallet_service_migration_mismatches <= max_over_time(wallet_service_migration_mismatches[1d] offset 1d)",
      lasting: "5m",
      severity: "warning",
      summary:
        "The wallet service {{ $labels.instance }} has {{ $value }} migrated accounts whose balance differs from the old database",
      todo: "Keep the old database. `sync_status.migration` in `get_wallet_status` lists the accounts, and the log has the amounts. Some differences are legitimate, so the alert ends after a day.",
      example: { 'wallet_service_migration_mismatches{instance="s"}': "1x30" },
    },
    {
      name: "DepositsAreUncertain",
      when: "delta(wallet_service_uncertain_deposits[1h]) > 0",
      lasting: "15m",
      severity: "warning",
      summary:
        "The wallet service {{ $labels.instance }} has new outputs that may be either deposits or change",
      todo: "Sync key images if the account is view-only, then [review the remaining entries](../wallet-service/deposits.md#uncertain-entries). Most `ambiguous` entries are change or merges from software that writes no memos, so enable memos there.",
      example: { 'wallet_service_uncertain_deposits{instance="s"}': "0x2 1x40" },
    },
    {
      name: "WithdrawalsAreNotSubmitted",
      when: formatSelection(
        "wallet_service_payments_total",
        { outcome: "signed" },
        (series) => `increase(${series}[15m]) > 2`,
      ),
      lasting: "0m",
      severity: "warning",
      summary: "{{ $labels.instance }} could not submit {{ $value | humanize }} payments",
      todo: "The nodes rejected these payments or could not be reached, and each caller received the reason. Run `mobilecoin doctor` on the nodes, and then retry the payments with the same idempotency keys.",
      example: { 'wallet_service_payments_total{instance="w",outcome="signed"}': "0+1x30" },
    },
    {
      name: "WithdrawalsFail",
      when: formatSelection(
        "wallet_service_payments_total",
        { outcome: "failed" },
        (series) => `increase(${series}[15m]) > 0`,
      ),
      lasting: "0m",
      severity: "warning",
      summary: "{{ $value }} payments from {{ $labels.instance }} failed",
      todo: "These transactions are not in any block and never will be. Call `get_transaction_logs` to see which payments failed and why. Repeat a withdrawal that your books still owe with its idempotency key. Refund it only after a final cancellation, because its key can still pay. After a restore, failures surface when the doubt ends.",
      example: { 'wallet_service_payments_total{instance="s",outcome="failed"}': "0x5 1x25" },
    },
    {
      name: "WithdrawalsWait",
      when: "min_over_time(wallet_service_pending_payments[10m]) > 0 and changes(wallet_service_network_blocks[10m]) > 5",
      lasting: "5m",
      severity: "warning",
      summary: "Payments from {{ $labels.instance }} remain pending although new blocks are being produced",
      todo: "This is normal under a steady stream of payments. If the same payments stay pending, the nodes are rejecting them, and the service's log gives the reason. After a restore, a payment whose log has `doubt` also counts, unless it had failed in the backup: follow the [recovery procedure](../wallet-service/backup.md#recovery-procedure).",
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
      summary: "The wallet service {{ $labels.instance }} is getting no response from nodes or archives",
      todo: "Check that they are reachable from the service's machine; `mobilecoin doctor` with the service's URL names those that are not. Do not add peers as a quick fix: the [quorum](../operators/archives.md#the-quorum) grows with the number of peers, and each peer gets a vote on which blocks are valid. Adding archives with `--tx-source-url` is always safe.",
      example: { 'wallet_service_network_failures_total{instance="s"}': "0+5x40" },
    },
    {
      name: "WrongApiKeys",
      when: formatSelection(
        "wallet_service_calls_total",
        { outcome: "refused" },
        (series) => `rate(${series}[5m]) > 0.1`,
      ),
      lasting: "5m",
      severity: "warning",
      summary: "The wallet service {{ $labels.instance }} is receiving requests without a valid API key",
      todo: "If you recently [changed a key](../wallet-service/access.md), a client is probably still using the old one. Otherwise, find out who is connecting to the port.",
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
      ...declareAlert("ExplorerIndexIsBehind"),
      todo: "This is normal during the initial indexing. At any other time, check for a full or slow disk, and for errors in the explorer's log.",
      example: {
        'explorer_ledger_blocks{instance="e"}': "100+1x40",
        'explorer_blocks{instance="e"}': "80x40",
      },
    },
    {
      ...declareAlert("ExplorerLedgerStandsStill"),
      todo: "The process that writes to the `--ledger-db` directory has stopped, or is in a [long sync](../operators/archives.md#the-first-sync). If its log shows progress, wait. Otherwise, restart `ledger-sync` or the consensus node.",
      example: {
        'ledger_db_gauge{op="num_blocks",instance="a"}': "100+1x40",
        'explorer_ledger_blocks{instance="e"}': "80x40",
      },
    },
    {
      name: "ExplorerFails",
      when: formatSelection(
        "explorer_requests_total",
        { status: "500" },
        (series) => `increase(${series}[10m]) > 0`,
      ),
      lasting: "0m",
      severity: "warning",
      summary: "The explorer {{ $labels.instance }} failed a request with an internal error",
      todo: "Check the explorer's log for the cause.",
      example: { 'explorer_requests_total{instance="e",status="500"}': "0x5 1x25" },
    },
  ],
};
