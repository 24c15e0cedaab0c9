import type { Query } from "@mobilecoin-ts/operations/health";
import {
  ACTIVE_HOLDERS,
  DAYS_UNTIL_FULL_METRIC,
  FAULTS,
  HOLDER_COUNTS,
  INSTANCE,
  KEY,
  NEARLY_FULL_MAP_SHARE,
  NETWORK,
  PARTS,
  RANGE_RESERVE,
  REPORT_RESERVE,
  ROOT_KEY_METRIC,
  readAdvice,
  selectGauge,
  TAKEOVER_METRIC,
  TAKEOVER_OBSTACLES,
} from "@mobilecoin-ts/operations/health";
import { type Alert, type AlertGroup, capitalize } from "./alert.ts";
import { declareAlert } from "./declared-alert.ts";

const ingest = (op: string, labels = "") => `fog_ingest_gauge{op="${op}"${labels}}`;
const view = (op: string, labels = "") => `fog_view_gauge{op="${op}"${labels}}`;

/** Returns the union of a query over the gauges of view stores and of key image stores. */
const inAnyStore = (query: (gauge: (op: string) => string) => string) =>
  ["fog_view", "fog_ledger"].map((group) => `(${query((op) => `${group}_gauge{op="${op}"}`)})`).join(" or ");

/** Adds a query over the output map. Its label keeps `or` from dropping it if the same server's key image map matches. */
const orInOutputMap = (stores: string, outputs: Query) =>
  `${stores} or label_replace(${outputs.promql}, "map", "outputs", "", "")`;

const fogLedger = (op: string) => `fog_ledger_gauge{op="${op}",instance="l"}`;

const ledger = (labels: string) => `ledger_db_gauge{op="num_blocks",${labels}}`;

/** `fog run` finishes a rotation automatically, so its servers are counted separately for each key. */
const ACTIVE_COUNTS = selectGauge("fog_ingest", "mode_is_active")
  .unless(PARTS, INSTANCE)
  .sumBy(...NETWORK)
  .or(ACTIVE_HOLDERS.and(PARTS, INSTANCE).sumBy(...KEY));

/** A template that lists each server's reason for the alert's key. */
const TAKEOVER_REASONS = [
  `{{ range printf "${TAKEOVER_METRIC}{network=%q,ingress_key=%q} == 0" $labels.network $labels.ingress_key | query | sortByLabel "instance" }}`,
  '; {{ label "instance" . }}{{ with label "part" . }} {{ . }}{{ end }}: {{ or (label "exported_reason" .) (label "reason" .) }}',
  "{{ end }}",
].join("");

const OBSTACLE_TABLE = [
  "| Reason | Meaning and action |",
  "|---|---|",
  ...Object.entries(TAKEOVER_OBSTACLES).map(
    ([reason, [what, advice]]) =>
      `| \`${reason}\` | ${capitalize(what)}. ${capitalize(readAdvice(advice).text)}. |`,
  ),
].join("\n");

const UNCOUNTED_HOLDERS =
  "The rule cannot count a key's holders while a server of the reference is running, so use `mobilecoin doctor` then.";

export const fogAlerts: AlertGroup = {
  name: "fog",
  title: "Fog",
  alerts: [
    {
      ...declareAlert("NoIngestServerIsActive"),
      fogHostTodo:
        "A host with the key normally takes over within 30 seconds. Start any stopped host. If all key holders are lost, [recover from the loss of every host](../operators/fog-replace-host.md#recover-from-the-loss-of-every-host).",
      todo: "If `NoIngressKeyIsPublished` is firing, resolve it. Otherwise, [fail over](../operators/fog-server-recovery.md#fail-over-an-ingest-server). With `--automatic-failover`, the backup is backing off or has an [obstacle](#noingestbackup). If it lacks the key, restart the server that was active, with its state file.",
      example: { [ingest("mode_is_active", ',instance="a"')]: "0x30" },
    },
    {
      ...declareAlert("NoIngressKeyIsPublished"),
      fogHostTodo:
        "If the database was restored, or a restore was interrupted, [resume Fog](../operators/fog-recovery.md#resume-fog).",
      todo: "This is expected only if you are shutting down Fog, so first find out who retired the key. To resume with it, run `mobilecoin fog-ingest-client --uri URI unretire` and then `activate`, with the URI of a server that holds it. `get-ingress-public-key-records --include-retired --include-lost` lists the keys. If no server holds one, [bring up a cluster](../operators/deployment-fog.md#bring-up-an-ingest-cluster) with a new key.",
      example: { 'fog_ingest_publishable_keys{instance="a"}': "0x30" },
    },
    {
      name: "TwoIngestServersAreActive",
      when: ACTIVE_COUNTS.apply(">", 1).promql,
      lasting: "5m",
      severity: "warning",
      summary: "{{ $value }} ingest servers are active at the same time",
      fogHostTodo:
        "Give every host the same `database` in `fog.toml`, and [restart](../operators/fog-maintenance.md#restart-a-host) those that you change.",
      todo: "Stop all but one active server, unless you are [rotating the key](../operators/deployment-fog.md#rotate-the-ingress-key).",
      example: {
        [ingest("mode_is_active", ',instance="a"')]: "1x30",
        [ingest("mode_is_active", ',instance="b"')]: "1x30",
      },
    },
    {
      name: "IngressKeyIsMissing",
      when: HOLDER_COUNTS.apply("==", 0).promql,
      lasting: "1m",
      severity: "critical",
      summary: "No ingest server holds the published ingress key {{ $labels.ingress_key }}",
      todo: `Users see no new payments. Stop any rollout, and keep all state files and host directories. Start a server that held the key, with its previous release and on the same machine. If that is impossible, [recover from the loss of every host](../operators/fog-replace-host.md#recover-from-the-loss-of-every-host) or, with separate servers, [from the lost key](../operators/fog-server-recovery.md#recover-from-a-lost-key). ${UNCOUNTED_HOLDERS}`,
      example: {
        'fog_ingest_key_held{instance="a",ingress_key="01"}': "0x30",
        'fog_ingest_key_held{instance="a",ingress_key="02"}': "1x30",
      },
    },
    {
      ...declareAlert("NoIngestBackup"),
      details: TAKEOVER_REASONS,
      fogHostTodo:
        "First make sure that your public URL leads to a surviving host, and do not restart the host that is scanning. Start the missing host. If its machine is lost, [add a machine with the playbook](../operators/fog-recovery.md#add-a-machine) or, if you installed it by hand, [replace the host](../operators/fog-replace-host.md#replace-one-host). A single host always raises this alert, so [add a second](../operators/fog-quick-start.md#add-a-second-host).",
      todo: `Do not restart or update a key's only holder, because the key could be lost. The summary lists each responding server's reason. If it lists only the \`active\` one, start the server that is down, or [add a backup](../operators/deployment-fog.md#add-a-backup) immediately.\n\n${OBSTACLE_TABLE}\n\n${UNCOUNTED_HOLDERS} A backup that lacks \`${TAKEOVER_METRIC}\` counts if it holds the key.`,
      example: {
        [ingest("mode_is_idle", ',instance="b"')]: "1x30",
        'fog_ingest_key_held{instance="a",ingress_key="01"}': "1x30",
        'fog_ingest_key_held{instance="b",ingress_key="01"}': "0x30",
      },
    },
    {
      name: "IngestInvocationsAreGrowing",
      when: `max by (network) (${ingest("invocation_count")}) - min by (network) (min_over_time(${ingest("invocation_count")}[7d])) > 3`,
      lasting: "5m",
      severity: "warning",
      summary:
        "Ingest created {{ $value }} invocations within a week, and phones will query each one forever",
      todo: "Find out whether the active ingest server keeps restarting, failing over, failing to store blocks or filling its user table, and [keep invocations rare](../operators/serve-phone-sdks.md#invocations). The alert clears a week after the extra invocations.",
      example: { [ingest("invocation_count", ',instance="a"')]: "2x3 6x30" },
    },
    {
      ...declareAlert("IngestIsBehind"),
      todo: "Check the [component at fault](alerts.md#find-the-component-at-fault). If the alert names none, read the server's [log](fog-alerts.md#ingest-servers).",
      example: {
        [ledger('instance="a"')]: "100+1x30",
        [ingest("last_processed_block_index", ',instance="a"')]: "90x30",
      },
    },
    {
      name: "RecoveryDatabaseIsUnreachable",
      when: FAULTS.databaseUnreachable.promql,
      lasting: "1m",
      severity: "critical",
      summary: "{{ $labels.instance }} cannot use the recovery database",
      fogHostTodo:
        "Your users see no new payments, and can send or receive them only until [the last report](../operators/fog.md#reports-without-the-database) expires. [Check the database](../operators/fog-recovery.md#check-the-database). If its machine is lost and you used the playbook, [continue on the second machine](../operators/fog-recovery.md#continue-on-the-second-machine). If you installed it by hand and it is permanently lost, [promote a standby](../operators/fog-restore-database.md#promote-a-standby) or restore a backup, [from the archive](../operators/fog-restore-database.md#restore-from-the-archive) or [without one](../operators/fog-restore-database.md#restore-without-an-archive).",
      todo: "The log has the [reason](../operators/postgresql.md#troubleshooting). Start PostgreSQL, or [promote a standby](../operators/fog-restore-database.md#promote-a-standby). Only if every copy is permanently lost, restore a backup, [from the archive](../operators/fog-restore-database.md#restore-from-the-archive) or [without one](../operators/fog-restore-database.md#restore-without-an-archive). Your users cannot be paid until the servers reconnect, which is automatic.",
      example: { 'fog_recovery_db_reachable{instance="a"}': "0x30" },
    },
    {
      name: "RecoveryDatabaseConnectionsAreLost",
      when: "increase(fog_recovery_db_connections_lost[10m]) > 0",
      lasting: "1m",
      severity: "warning",
      summary: "{{ $labels.instance }} lost a connection to the recovery database",
      todo: "The server reconnects automatically. Unless PostgreSQL or PgBouncer restarted or failed over, [look up the logged reason](../operators/postgresql.md#troubleshooting).",
      example: { 'fog_recovery_db_connections_lost{instance="a"}': "0+1x30" },
    },
    {
      name: "RecoveryDatabaseReplicationIsUnsafe",
      when: FAULTS.replicationUnsafe.promql,
      lasting: "5m",
      severity: "warning",
      summary:
        "{{ $labels.instance }} reports that a database failover could make phones count a payment twice",
      todo: "Run `mobilecoin doctor` with the server's `DATABASE_URL` to find the reason, and correct the [replication settings](../operators/postgresql.md#replication).",
      example: { 'fog_recovery_db_replication_unsafe{instance="a"}': "1x30" },
    },
    {
      name: "RecoveryDatabaseStandbyIsBehind",
      when: `${FAULTS.slotBehind.promql} or ignoring (slot) ${FAULTS.standbyBehind.promql}`,
      lasting: "1m",
      severity: "critical",
      summary:
        "{{ $labels.instance }} reports that a database standby{{ if $labels.slot }} on replication slot {{ $labels.slot }}{{ end }} is behind, so users see no new payments",
      todo: "Start the standby, or [remove it](../operators/postgresql.md#if-a-standby-is-down). Do not restart view or report servers until then. If the alert names no slot, run `mobilecoin doctor` with the server's `DATABASE_URL` to identify the standby. With Patroni or CloudNativePG, [change their default settings](../operators/postgresql.md#patroni), which keep a dead member's slot.",
      example: {
        'fog_recovery_db_replication_wait_seconds{instance="a"}': "60+60x30",
        'fog_recovery_db_slot_wait_seconds{instance="a",slot="db_3"}': "60+60x30",
        'fog_recovery_db_replication_wait_seconds{instance="b"}': "60+60x30",
      },
      exampleLabels: ['instance="a",slot="db_3"', 'instance="b",slot=""'],
      counterexample: {
        'fog_recovery_db_replication_wait_seconds{instance="a"}': "2x30",
        'fog_recovery_db_slot_wait_seconds{instance="a",slot="db_3"}': "2x30",
      },
    },
    {
      name: "RecoveryDatabaseLostBlocks",
      when: 'increase(fog_ingest{op="blocks_lost_count"}[1h]) > 0',
      lasting: "1m",
      severity: "warning",
      summary: "The recovery database lost blocks that {{ $labels.instance }} had stored",
      todo: "After a restore or a failover, [resume Fog](../operators/fog-recovery.md#resume-fog), or [check the separate servers](../operators/fog-server-recovery.md#check-the-keys-of-separate-servers). Otherwise, check that `DATABASE_URL` leads to a single primary.",
      example: { 'fog_ingest{op="blocks_lost_count",instance="a"}': "0x5 2x30" },
    },
    {
      ...declareAlert("RecoveryDatabaseArchivingFails"),
      todo: "Fog still works, and neither `/health` nor failover is affected, but a restore would lack the newest data, and unarchived WAL accumulates until the database's disk is full. Read the archive command's error in PostgreSQL's log, and check that the [backup storage](../operators/fog-backup.md#with-the-playbook) responds, and is mounted, writable and not full. If you used the playbook, and the storage was emptied or restored from an older copy, [run the playbook](../operators/fog-built-in-database.md#if-the-storage-is-empty-or-the-record-is-missing). If the log has no error, the command hangs, as it does on an NFS mount whose server is unreachable. Archiving counts as hanging once a complete WAL segment has waited for a minute, which is detected only on a primary. PostgreSQL retries every minute, and the alert clears with the first success. `fog status` reports the problem without the alert's delay.",
      example: {
        'fog_recovery_db_archiving_failing{instance="a",part="ingest"}': "1x30",
        'fog_recovery_db_archiving_failing{instance="a",part="view"}': "1x30",
      },
      exampleLabels: ['instance="a",part=""'],
      counterexample: { 'fog_recovery_db_archiving_failing{instance="a"}': "0x5 1x8 0x20" },
    },
    {
      ...declareAlert("ReportsRunOut"),
      todo: `Resolve any ingest or database alert, and then read the active ingest server's log. The alert fires below ${REPORT_RESERVE.blocks} blocks, or below ${REPORT_RESERVE.whileCurrent} while ingest is at most ${REPORT_RESERVE.currentLag} blocks behind, so that a short expiry window alone does not trigger it.`,
      example: {
        [ledger('instance="a"')]: "100+1x30",
        [ingest("last_published_pubkey_expiry", ',instance="a"')]: "103x30",
      },
    },
    {
      ...declareAlert("ServedReportHasExpired"),
      todo: "Resolve any database alert. Otherwise, the server reads another database or a lagging replica, so compare its `DATABASE_URL` with that of ingest.",
      example: {
        [ledger('instance="a"')]: "100x30",
        [ingest("last_published_pubkey_expiry", ',instance="a"')]: "150x30",
        'fog_report_served_expiry{instance="r"}': "0x30",
      },
    },
    {
      ...declareAlert("ViewIsStuck"),
      todo: "Check the [component at fault](alerts.md#find-the-component-at-fault). If ingest is current, view is [`blocked on an ingress key`](fog-alerts.md#view-and-ledger-servers), or reads another database or a lagging replica. Silence this alert for a store of the reference that has loaded its entire range, which it does not report.",
      example: {
        [ledger('instance="a"')]: "100+1x30",
        [view("highest_processed_block_count", ',instance="v"')]: "90x30",
      },
    },
    {
      ...declareAlert("FogLedgerIsBehind"),
      todo: "Check the [component at fault](alerts.md#find-the-component-at-fault). If the alert names none, look for `FogStoreIsFull`, and read the log. Wallets miss spent outputs, and phones fail to sync once Fog view is far ahead.",
      example: {
        'chain_source_blocks{instance="a",role="fog-ledger"}': "100+1x30",
        'chain_served_blocks{instance="a",role="fog-ledger"}': "90x30",
      },
      // After a quiet period, the server follows a busy network at a distance.
      counterexample: {
        'chain_source_blocks{instance="a",role="fog-ledger"}': "100x15 103+1x24",
        'chain_served_blocks{instance="a",role="fog-ledger"}': "100x15 100+1x24",
      },
    },
    {
      ...declareAlert("LastBlockRangeEndsSoon"),
      todo: `[Add a store](../operators/fog-scaling.md#shard-by-block-range) for the next block range, and list it in \`--shard-uris\` on every router. With the Helm chart, extend \`fog.shards\`. The alert fires when no more than ${RANGE_RESERVE.blocks} blocks, and no more than ${RANGE_RESERVE.share * 100}% of the range's end, remain.`,
      example: {
        'chain_source_blocks{instance="r",role="fog-view-router"}': "380x30",
        'chain_range_end_blocks{instance="r",role="fog-view-router"}': "400x30",
      },
    },
    {
      ...declareAlert("LastBlockRangeHasEnded"),
      todo: "No store of this router covers the latest blocks. [Add a store](../operators/fog-scaling.md#shard-by-block-range) whose range starts at the end of the last one, and list it in `--shard-uris` on every router. No data is lost, and wallets catch up once the store has loaded.",
      example: {
        'chain_source_blocks{instance="r",role="fog-view-router"}': "401x30",
        'chain_range_end_blocks{instance="r",role="fog-view-router"}': "400x30",
      },
    },
    {
      name: "ViewRecordsAreQueued",
      when: `min_over_time(${view("db_fetcher_num_queued_records")}[10m]) > 0`,
      lasting: "5m",
      severity: "warning",
      summary: "{{ $labels.instance }} has had records queued for its enclave for ten minutes",
      todo: "This is normal at startup. If it persists, check the CPU load, and [add shards](../operators/fog-scaling.md#shard-by-block-range), which requires the [separate servers](../operators/deployment-fog.md#move-from-fog-run).",
      example: { [view("db_fetcher_num_queued_records", ',instance="v"')]: "500x40" },
    },
    {
      name: "FogStoreIsNearlyFull",
      when: orInOutputMap(
        inAnyStore(
          (gauge) =>
            `${gauge("map_entries")} / ignoring (op) ${gauge("map_capacity")} >= ${NEARLY_FULL_MAP_SHARE} unless ignoring (op) ${gauge("range_is_complete")} == 1 unless on (${INSTANCE.join(", ")}) ${DAYS_UNTIL_FULL_METRIC}`,
        ),
        FAULTS.outputMapNearlyFull,
      ),
      lasting: "15m",
      severity: "warning",
      summary: "{{ $labels.instance }} has used {{ $value | humanizePercentage }} of its capacity",
      details: "{{ if $labels.map }} for outputs (--oblivious-outputs){{ end }}",
      fogHostTodo:
        "Upgrade the host, so that its maps [grow automatically](../operators/fog-sizing.md#memory).",
      todo: 'A full store stops loading blocks. Start a replacement with a larger `--omap-capacity` and enough memory, or [add a shard](../operators/fog-scaling.md#shard-by-block-range). If the label is `map="outputs"`, [raise `--oblivious-outputs`](../operators/fog-scaling.md#grow-the-output-map) instead, because that map holds the whole ledger. A store that has loaded its entire range does not raise this alert.',
      example: {
        [view("map_entries", ',instance="v"')]: "900x30",
        [view("map_capacity", ',instance="v"')]: "1000x30",
        [fogLedger("map_entries")]: "900x30",
        [fogLedger("map_capacity")]: "1000x30",
        [fogLedger("output_map_entries")]: "1600x30",
        [fogLedger("output_map_capacity")]: "2000x30",
      },
      exampleLabels: ['instance="v"', 'instance="l",map=""', 'instance="l",map="outputs"'],
      counterexample: {
        [fogLedger("output_map_entries")]: "1599x30",
        [fogLedger("output_map_capacity")]: "2000x30",
        [view("map_entries", ',instance="h"')]: "900x30",
        [view("map_capacity", ',instance="h"')]: "1000x30",
        'fog_ledger_gauge{op="output_map_entries",instance="h"}': "900x30",
        'fog_ledger_gauge{op="output_map_capacity",instance="h"}': "1000x30",
        [`${DAYS_UNTIL_FULL_METRIC}{instance="h",part="view"}`]: "400x30",
      },
    },
    {
      name: "FogHostCannotGrow",
      when: FAULTS.growthEndsSoon.promql,
      lasting: "15m",
      severity: "warning",
      summary: "{{ $labels.instance }} can enlarge its maps for only about {{ $value }} more days",
      todo: "A host of `mobilecoin fog` is less than 30 days from the [limit of its memory or of a manifest](../operators/fog-sizing.md#memory), at which its wallets can no longer sync. Add memory, and [restart the hosts](../operators/fog-maintenance.md#restart-a-host) one at a time. A larger manifest is a [new set of enclaves](../operators/sgx.md#sign-a-new-set), which wallets must trust first. Near the [output limit](../operators/fog-sizing.md#oblivious-outputs), [move to the separate servers](../operators/deployment-fog.md#move-from-fog-run).",
      example: { [`${DAYS_UNTIL_FULL_METRIC}{instance="h",part="ledger"}`]: "29x30" },
      counterexample: { [`${DAYS_UNTIL_FULL_METRIC}{instance="h",part="ledger"}`]: "30x30" },
    },
    {
      name: "RootKeyIsOnHost",
      when: `${ROOT_KEY_METRIC} == 1`,
      // A renewal may need the key briefly.
      lasting: "30m",
      severity: "warning",
      summary: "{{ $labels.instance }} has the Fog's root key, which no backup includes",
      todo: "Anyone who steals the key can impersonate your Fog. If the machine is lost with the only copy, every user needs a new address within a year. [Secure the keys](../operators/fog-go-live.md#secure-the-keys), so that `certificates/root.key` is no longer in the host's directory. A [renewal](../operators/fog-maintenance.md#renew-the-report-certificate) can read the key from a drive.",
      example: { [`${ROOT_KEY_METRIC}{instance="h"}`]: "1x40" },
      counterexample: { [`${ROOT_KEY_METRIC}{instance="h"}`]: "0x5 1x20 0x15" },
    },
    {
      name: "FogStoreIsFull",
      when: orInOutputMap(
        inAnyStore((gauge) => `${gauge("loading_has_stopped")} == 1`),
        FAULTS.outputMapFull,
      ),
      lasting: "1m",
      severity: "critical",
      summary: "{{ $labels.instance }} has stopped loading blocks and is not ready",
      details:
        "{{ if $labels.map }}, because its output map accepts no more outputs (--oblivious-outputs){{ end }}",
      fogHostTodo: "This host's wallets cannot sync. Follow [`FogHostCannotGrow`](#foghostcannotgrow).",
      todo: 'The `Failed adding` log message shows whether the map is full or a record was invalid. Without a ready replica, users see no payments from the start of a view store\'s range, and a key image store fails every sync. Restart it with a larger `--omap-capacity`, or [split its range](../operators/fog-scaling.md#shard-by-block-range). If the label is `map="outputs"`, wallets can neither sync nor pay, and replicas fill up at the same block, so [raise `--oblivious-outputs`](../operators/fog-scaling.md#grow-the-output-map).',
      example: {
        [view("loading_has_stopped", ',instance="v"')]: "1x30",
        [fogLedger("loading_has_stopped")]: "0x30",
        [fogLedger("output_loading_has_stopped")]: "1x30",
      },
      exampleLabels: ['instance="v"', 'instance="l",map="outputs"'],
      counterexample: { [fogLedger("output_loading_has_stopped")]: "0x30" },
    },
    {
      name: "FogStoreDoesNotAnswer",
      when: 'rate({__name__=~"fog_(view|ledger)_router_bulk_query_retry"}[5m]) > 0.1',
      lasting: "5m",
      severity: "critical",
      summary: "{{ $labels.instance }} is repeatedly retrying queries to its stores",
      todo: "The router's log identifies the failing store. Repair it, or remove it from `--shard-uris` if another store covers its blocks.",
      example: { 'fog_view_router_bulk_query_retry{instance="r"}': "0+60x30" },
    },
    {
      name: "OverseerIsDisabled",
      when: "fog_overseer_enabled == 0",
      lasting: "15m",
      severity: "warning",
      summary: "The overseer {{ $labels.instance }} is disabled, so ingest does not fail over automatically",
      todo: "This is expected during key rotation. Otherwise, it has restarted or logged a problem. Resolve that, and [enable it](cli/fog-overseer.md).",
      example: { 'fog_overseer_enabled{instance="o"}': "0x40" },
      counterexample: { 'fog_overseer_enabled{instance="o"}': "0x5 1x35" },
    },
    {
      name: "OverseerIsBlind",
      when: 'increase(fog_overseer{op="unresponsive_node_count"}[5m]) > 10',
      lasting: "2m",
      severity: "warning",
      summary: "An ingest server is not responding to the overseer, so automatic failover is suspended",
      todo: "The overseer's log identifies the server. Check that both have the same `MC_ADMIN_TOKEN`, because a server rejects even a status call with a wrong one. Otherwise, repair the server, or remove it from `--ingest-cluster-uris` and restart and [enable the overseer](cli/fog-overseer.md).",
      example: { 'fog_overseer{op="unresponsive_node_count",instance="o"}': "0+12x30" },
    },
  ],
};

/** The runbook entry for the alert that `deploy/fog/backup.cron` sends directly to Alertmanager. */
export const BACKUP_ALERT: Omit<Alert, "when" | "example"> = {
  name: "FogBackupFailed",
  lasting: "0m",
  severity: "warning",
  summary: "The database's weekly backup or its hourly archive check has failed",
  todo: "Check that the backup storage is mounted and not full, and [run the job manually](../operators/fog-backup.md#with-the-playbook) to see the error. The alert stays active until that job succeeds, and can take about an hour to clear after a manual run.",
};
