/**
 * The conditions under which a server that follows the chain is unhealthy. `deploy/monitoring` turns each one into the alert
 * of the same name, and `doctor` evaluates the same query on the metrics that it reads.
 */
import { CHAIN_METRICS } from "@mobilecoin-ts/service/internal";
import type { Advice } from "./advice.ts";
import {
  attributeToIngest,
  findBehind,
  findBehindTarget,
  findLagging,
  findLaggingInRange,
  keepReferenceServers,
  LEDGER_BLOCKS,
  measureDistance,
  NETWORK,
  NETWORK_BLOCKS,
  SERVER,
  selectFact,
  selectGauge,
} from "./chain-queries.ts";
import { FAULTS } from "./faults.ts";
import { BLOCKED_BACKUPS, explainBlockedBackup, KEYS_WITHOUT_BACKUP } from "./ingest-backups.ts";
import { Query } from "./query.ts";
import type { Labels } from "./samples.ts";

export interface Condition {
  /** The query that returns a series for each affected server. */
  readonly query: Query;
  /** The time for which the condition must hold before the alert fires. */
  readonly lasting: string;
  readonly severity: "critical" | "warning";
  /** The description, in which `{value}` and `{LABEL}` stand for the value and the labels of the query's result. */
  readonly what: string;
  /** The action that `doctor` suggests if the server names no component that it is waiting for. */
  readonly advice: Advice;
  /** How `doctor` reports the condition. The default is a problem, and a `fallback` is one only if no other explains it. */
  readonly finding?: "warning" | "fallback";
  /** The dependency that all hosts of a Fog share, if the condition is about one. `fog status` then reports it once. */
  readonly sharedSubject?: "database";
  /** Whether the alert's runbook entry is on Fog's page of alerts instead of the general one. */
  readonly isFogAlert?: true;
  /** Whether the condition is a Fog server's lag, which `SOURCE_COMPONENTS` can explain. */
  readonly isFogLag?: true;
  /**
   * The servers that cause the condition, if the mere absence of a server also meets it. `doctor` reports only these,
   * because it may not have been given every server.
   */
  readonly causes?: {
    readonly query: Query;
    readonly explain: (labels: Labels) => { what: string; advice: Advice | undefined };
  };
}

/** The number of blocks by which a healthy server can lag while it advances. */
export const MAX_LAG = 5;
/** The limit for servers that poll less often, or that read another operator's archive. */
export const MAX_POLLING_LAG = 10;
/** The last block range ends soon if no more than this share of its end, and this number of blocks, remain. */
export const RANGE_RESERVE = { share: 0.25, blocks: 20_000 } as const;
/**
 * A report must stay valid for this many blocks, or for `whileCurrent` if ingest is at most `currentLag` blocks behind. On a
 * busy network, a healthy ingest server is nearly always waiting for the latest block to reach its ledger.
 */
export const REPORT_RESERVE = { blocks: 5, whileCurrent: 2, currentLag: 2 } as const;

const STARTUP_REASONS = ["starting", "firstSync", "loading"];
/** The reasons that `FogStoreIsFull` and `LastBlockRangeHasEnded` report. */
const REASONS_WITH_ALERTS = ["loadingStopped", "rangeEnded"];
/** The roles whose readiness has a dedicated alert, which also works for the reference's servers. */
const ROLES_WITH_ALERTS = ["validator", "ledger-sync", "wallet-service"];

const WAIT_OR_READ_LOG = "if the server has just started, wait for it to catch up; otherwise read its log";
const ADD_RANGE = "start a store for the next block range, and add it to --shard-uris on every router";

// A reason changes while a server starts. As a label of the alert, it would restart the alert's timer.
const findUnready = (reason: { oneOf: string[] } | { noneOf: string[] }) =>
  Query.select(CHAIN_METRICS.notReadyReason.name, { role: { noneOf: ROLES_WITH_ALERTS }, reason }).maxWithout(
    "reason",
    "exported_reason",
  );
const findOwnLag = (fact: "sourceBlocks" | "networkBlocks", role: "validator" | "distribution") =>
  findBehindTarget(selectFact("servedBlocks", role), MAX_LAG, selectFact(fact, role));

const forked = Query.select("consensus_forked").apply("==", 1);
const slot = selectGauge("consensus_scp", "cur_slot_num");
const scannedBlocks = selectGauge("fog_ingest", "last_processed_block_index").apply("+", 1);
const reportBlocksLeft = selectGauge("fog_ingest", "last_published_pubkey_expiry")
  .maxBy(...NETWORK)
  .apply("-", NETWORK_BLOCKS);
const currentIngest = measureDistance(selectFact("servedBlocks", "fog-ingest").or(scannedBlocks)).apply(
  "<=",
  REPORT_RESERVE.currentLag,
);
// Only a router knows which range is the last one.
const lastRangeEnd = selectFact("rangeEnd", "fog-view-router", "fog-ledger-router");
const blocksPastRange = measureDistance(lastRangeEnd);
const archiveIsReadable = selectGauge("watcher_peer", "is_readable");
const explorerLedger = Query.select("explorer_ledger_blocks");

const DECLARATIONS = {
  ServerIsNotReady: {
    query: findUnready({ oneOf: STARTUP_REASONS }),
    lasting: "15m",
    severity: "warning",
    what: "the server is not ready, because it has not caught up since it started",
    advice: "send it no traffic yet, and wait if its log shows progress",
  },
  ServerCannotAnswer: {
    query: findUnready({ noneOf: [...STARTUP_REASONS, ...REASONS_WITH_ALERTS] }),
    lasting: "2m",
    severity: "critical",
    what: "the server is not ready, because it cannot answer queries",
    advice: "look up the reason under Readiness in docs/reference/metrics.md",
  },
  NodeIsBehind: {
    query: findLagging(MAX_LAG, "validator")
      .or(findOwnLag("networkBlocks", "validator"))
      .or(
        keepReferenceServers(
          findBehind(slot, MAX_LAG, slot.maxBy(...NETWORK).applyToEach("-", slot, NETWORK)),
        ),
      )
      .unless(forked, SERVER),
    lasting: "5m",
    severity: "warning",
    what: "the node is {value} blocks behind the network",
    advice:
      "if the node has just started, wait for it to catch up; otherwise check that it can reach the archives in tx_source_urls",
  },
  NodeRefusesPayments: {
    query: selectGauge("consensus_scp", "is_serving")
      .apply("==", 0)
      .unless(FAULTS.noQuorum, SERVER)
      .unless(forked, SERVER),
    lasting: "5m",
    severity: "critical",
    what: "the node is not accepting transactions",
    advice: WAIT_OR_READ_LOG,
    finding: "fallback",
  },
  NoIngestServerIsActive: {
    query: selectGauge("fog_ingest", "mode_is_active")
      .maxBy(...NETWORK)
      .apply("==", 0),
    lasting: "1m",
    severity: "critical",
    what: "no ingest server is active, so users cannot see new payments",
    advice: "fail over to a server that holds the key",
    finding: "warning",
    isFogAlert: true,
  },
  NoIngressKeyIsPublished: {
    query: Query.select("fog_ingest_publishable_keys").maxWithout("server").apply("==", 0),
    lasting: "1m",
    severity: "critical",
    what: "every ingress key is retired or lost, so your users cannot be paid once the last report expires",
    advice: {
      code: "publishKey",
      text: "run fog-ingest-client unretire and activate on a server that holds the retired key, or activate a new key",
    },
    isFogAlert: true,
  },
  NoIngestBackup: {
    query: KEYS_WITHOUT_BACKUP,
    lasting: "10m",
    severity: "warning",
    what: "a published ingress key has no backup that could take over now",
    advice: "read the backup's log",
    finding: "warning",
    causes: { query: BLOCKED_BACKUPS, explain: explainBlockedBackup },
    isFogAlert: true,
  },
  IngestIsBehind: {
    query: findLagging(MAX_LAG, "fog-ingest").or(
      attributeToIngest(findBehind(scannedBlocks.maxBy(...NETWORK), MAX_LAG)).unless(
        selectFact("servedBlocks", "fog-ingest"),
        NETWORK,
      ),
    ),
    lasting: "2m",
    severity: "critical",
    what: "Fog ingest is {value} blocks behind the network",
    advice: "check the active server's log, its ledger, its watcher and the recovery database",
    isFogLag: true,
    isFogAlert: true,
  },
  RecoveryDatabaseArchivingFails: {
    query: Query.select("fog_recovery_db_archiving_failing").maxWithout("part").apply("==", 1),
    // PostgreSQL retries every minute, so a brief failure of the storage clears before this.
    lasting: "10m",
    severity: "warning",
    what: "WAL archiving is failing, so new data in the recovery database is not backed up",
    advice:
      "read the archive command's error in PostgreSQL's log, and check that the backup storage responds, and is mounted, writable and not full; if the storage of a Fog from the playbook was emptied or restored from an older copy, run the playbook",
    sharedSubject: "database",
    isFogAlert: true,
  },
  ReportsRunOut: {
    query: attributeToIngest(
      reportBlocksLeft
        .apply("<", REPORT_RESERVE.blocks)
        .unless(reportBlocksLeft.apply(">=", REPORT_RESERVE.whileCurrent).and(currentIngest, NETWORK)),
    ),
    lasting: "2m",
    severity: "critical",
    what: "the published ingress key has {value} blocks left, and your users cannot be paid at 0 or below",
    advice: {
      code: "checkIngest",
      text: "check that an ingest server is active and current, and that its key is not retired",
    },
    isFogAlert: true,
  },
  ServedReportHasExpired: {
    query: measureDistance(Query.select("fog_report_served_expiry"))
      .apply(">=", 0)
      .and(reportBlocksLeft.apply(">=", REPORT_RESERVE.whileCurrent), NETWORK),
    lasting: "2m",
    severity: "critical",
    what: "the report server has no valid report although ingest publishes one, so your users cannot be paid",
    advice: {
      code: "matchNetwork",
      text: "check that the server has the same DATABASE_URL as ingest, and that no database standby is behind",
    },
    isFogAlert: true,
  },
  ViewIsStuck: {
    query: findLaggingInRange(MAX_LAG, "fog-view", "fog-view-router").or(
      keepReferenceServers(
        findBehind(selectGauge("fog_view", "highest_processed_block_count"), MAX_LAG),
      ).unless(selectGauge("fog_view", "range_is_complete").apply("==", 1), SERVER),
    ),
    lasting: "2m",
    severity: "critical",
    what: "Fog view is {value} blocks behind, so users see payments late",
    advice: {
      code: "checkIngest",
      text: "check that an ingest server is active and current, and then read this server's log",
    },
    isFogLag: true,
    isFogAlert: true,
  },
  FogLedgerIsBehind: {
    query: findLaggingInRange(MAX_LAG, "fog-ledger", "fog-ledger-router"),
    lasting: "2m",
    severity: "critical",
    what: "Fog ledger is {value} blocks behind, so wallets show old balances or cannot sync",
    advice: "resolve the server's other findings first, and then read its log",
    isFogLag: true,
    isFogAlert: true,
  },
  LastBlockRangeEndsSoon: {
    query: blocksPastRange
      .apply("*", -1)
      .apply("<=", lastRangeEnd.apply("*", RANGE_RESERVE.share))
      .apply("<=", RANGE_RESERVE.blocks)
      .apply(">=", 0),
    lasting: "2m",
    severity: "warning",
    what: "the router's last block range ends in {value} blocks",
    advice: ADD_RANGE,
    isFogAlert: true,
  },
  LastBlockRangeHasEnded: {
    query: blocksPastRange.apply(">", 0),
    lasting: "1m",
    severity: "critical",
    what: "the router's last block range ended {value} blocks ago, so wallets miss new payments or cannot sync",
    advice: ADD_RANGE,
    isFogAlert: true,
  },
  LedgerSyncIsBehind: {
    query: findLagging(MAX_POLLING_LAG, "ledger-sync").unless(FAULTS.syncStalled, SERVER),
    lasting: "5m",
    severity: "warning",
    what: "the ledger copy is {value} blocks behind the network",
    advice: "wait if the log shows a long sync; otherwise check its peers, its archives and its disk",
  },
  ArchiveIsBehind: {
    query: findOwnLag("sourceBlocks", "distribution").or(
      keepReferenceServers(
        findBehindTarget(selectGauge("ledger_distribution", "published_blocks"), MAX_LAG, LEDGER_BLOCKS),
      ),
    ),
    lasting: "5m",
    severity: "warning",
    what: "ledger distribution has {value} unpublished blocks",
    advice: "check its log for errors from the destination, such as expired credentials",
  },
  ArchiveCannotBeRead: {
    query: archiveIsReadable.apply("==", 0),
    lasting: "10m",
    severity: "warning",
    what: "the watcher cannot read {remote_responder_id}",
    advice: "read the reason in the watcher's log, and notify the archive's operator",
    finding: "warning",
  },
  WatcherReadsNoArchive: {
    query: archiveIsReadable.maxWithout("remote_responder_id").apply("==", 0),
    lasting: "2m",
    severity: "critical",
    what: "the watcher can read no archive, so new blocks are not checked and get no timestamps",
    advice: "read the reasons in the watcher's log, and check its network and credentials",
  },
  WatcherIsBehind: {
    query: findBehind(selectGauge("watcher_peer", "watcher_blocks_synced").apply("+", 1), MAX_POLLING_LAG),
    lasting: "10m",
    severity: "warning",
    what: "the watcher is {value} blocks behind on {remote_responder_id}",
    advice:
      "wait if this is the watcher's first sync; otherwise check the address, and notify the archive's operator",
    finding: "warning",
  },
  WatcherIsBehindOnAllArchives: {
    query: findLagging(MAX_LAG, "watcher"),
    lasting: "5m",
    severity: "warning",
    what: "the watcher is {value} blocks behind on every archive, so those blocks have no timestamps",
    advice: {
      code: "checkBlockSource",
      text: "wait if this is the watcher's first sync; otherwise check its archive addresses and ledger-distribution",
    },
  },
  ArchivesBreakARule: {
    query: Query.select("watcher", { op: "violations" }).increase("15m").apply(">", 0),
    lasting: "0m",
    severity: "critical",
    what: "the watcher found a violation: an archive contains data that an honest node would not publish",
    advice: "list the violations with mobilecoin watcher report --watcher-db DIRECTORY",
  },
  ArchivesHaveTwoChains: {
    query: selectGauge("watcher", "has_block_mismatch").apply("==", 1),
    lasting: "0m",
    severity: "critical",
    what: "the watcher has recorded a violation that shows two different chains in its archives",
    advice:
      "stop accepting payments, and list the blocks with mobilecoin watcher report --watcher-db DIRECTORY",
  },
  DepositsAreSeenLate: {
    query: findLagging(MAX_POLLING_LAG, "wallet-service")
      // An import or a rescan lowers the height, but does not delay the deposits of other accounts.
      .unless(Query.select(CHAIN_METRICS.notReadyReason.name, { reason: "scanning" }), SERVER)
      .or(
        findBehindTarget(
          Query.select("wallet_service_local_blocks"),
          MAX_POLLING_LAG,
          Query.select("wallet_service_network_blocks"),
        ),
        SERVER,
      ),
    lasting: "5m",
    severity: "critical",
    what: "the wallet service is {value} blocks behind, so deposits are detected late",
    advice: "request its /health, which names the nodes or archives that keep it from syncing",
  },
  WalletServiceIsNotReady: {
    query: Query.select("wallet_service_ready").apply("==", 0),
    lasting: "10m",
    severity: "critical",
    what: "the wallet service is not keeping up with the network, so balances and deposits are out of date",
    advice: "check sync_status in get_wallet_status",
    finding: "fallback",
  },
  ExplorerIndexIsBehind: {
    query: findBehindTarget(Query.select("explorer_blocks"), MAX_POLLING_LAG, explorerLedger),
    lasting: "10m",
    severity: "warning",
    what: "the explorer's index is {value} blocks behind its ledger",
    advice: WAIT_OR_READ_LOG,
  },
  ExplorerLedgerStandsStill: {
    query: findBehind(explorerLedger, MAX_POLLING_LAG).or(
      findBehindTarget(explorerLedger, MAX_POLLING_LAG, selectFact("networkBlocks", "explorer")),
    ),
    lasting: "10m",
    severity: "warning",
    what: "the explorer's ledger is {value} blocks behind the network",
    advice: "check the process that writes to its --ledger-db directory",
  },
} satisfies Record<string, Condition>;

export type ConditionName = keyof typeof DECLARATIONS;

export const CONDITIONS: Readonly<Record<ConditionName, Condition>> = DECLARATIONS;

/** Returns a condition's description, with each placeholder replaced by the result of `fill`. */
export function describeCondition({ what }: Condition, fill: (placeholder: string) => string): string {
  return what.replace(/\{(\w+)\}/g, (_, placeholder: string) => fill(placeholder));
}
