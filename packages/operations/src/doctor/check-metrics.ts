import type { Advice } from "../health/advice.ts";
import { NETWORK_BLOCKS, selectFact } from "../health/chain-queries.ts";
import { EXPIRY_METRIC, FAULTS } from "../health/faults.ts";
import { DAYS_UNTIL_FULL_METRIC, FAILED_PARTS, RESTART_LIMIT, RESTARTS_METRIC } from "../health/fog-parts.ts";
import { KEY_HELD_METRIC } from "../health/ingest-backups.ts";
import type { Query } from "../health/query.ts";
import { parseSamples, type Sample } from "../health/samples.ts";
import type { NodeStatus } from "../validator/node-info.ts";
import { REJECTED_HANDSHAKE_ADVICE } from "./check-consensus.ts";
import { checkExpiry, reportLowDiskSpace } from "./check-files.ts";
import { CHECK_DATABASE } from "./check-fog.ts";
import { reportMissingKey } from "./check-ingest.ts";
import { checkNodeRelease } from "./check-node-release.ts";
import { FORK_ADVICE, FORK_RUNBOOK } from "./compare-chains.ts";
import { RESIZE_MAPS } from "./host-advice.ts";
import type { ServerCheck, ServerState } from "./server-check.ts";

const RESTORE_PEERS = "restore those peers before another one fails";
const STORED_VOTES_ADVICE =
  "start any stopped quorum set member, send a payment if the network is idle, and see A node waits in docs/operators/restarts.md; do not delete any stored votes, because that can fork the chain";

/** Looks up values in a server's metrics. */
class Metrics {
  readonly #samples: readonly Sample[];

  constructor(samples: readonly Sample[]) {
    this.#samples = samples;
  }

  /** Returns the value of a metric, or of its series with the given `op` label. */
  value(name: string, op?: string): number | undefined {
    return this.#samples.find((sample) => sample.name === name && sample.labels.op === op)?.value;
  }

  /** Returns the value of each series of a metric, paired with the value of one of its labels. */
  by(name: string, label: string): [string, number][] {
    return this.#samples
      .filter((sample) => sample.name === name)
      .map(({ labels, value }) => [labels[label] ?? "", value]);
  }

  /** Returns whether the metrics show a fault. */
  shows(fault: Query): boolean {
    return fault.evaluate(this.#samples).length > 0;
  }

  /** Returns the values of a label for the series that show a fault. */
  findAffected(fault: Query, label: string): string[] {
    return fault.evaluate(this.#samples).map(({ labels }) => labels[label] ?? "");
  }

  /** Returns the values of a label for the series that have the given value. */
  where(name: string, label: string, wanted: number): string[] {
    return this.by(name, label).flatMap(([key, value]) => (value === wanted ? [key] : []));
  }
}

/** A server's own explanations, which are more specific than its metrics. */
interface Explanations {
  /** The reason for a stalled ledger sync. */
  readonly stallReason?: string | undefined;
  readonly status?: NodeStatus;
}

/** Reports the failures that a server's metrics show, apart from the declared conditions, which need all servers' samples. */
export function checkMetrics(
  check: ServerCheck,
  text: string,
  { stallReason, status }: Explanations = {},
): ServerState {
  const samples = parseSamples(text);
  const metrics = new Metrics(samples);
  const parts = [...Map.groupBy(samples, ({ labels }) => labels.part).values()].map(
    (own) => new Metrics(own),
  );
  checkParts(check, metrics);
  for (const part of parts) checkResources(check, part);
  const isForked = checkFork(check, metrics, status);
  const isWaiting = checkStoredVotes(check, status);
  checkQuorum(check, metrics, isForked || isWaiting);
  checkLedgerSync(check, metrics, stallReason);
  const heldKeys = checkHeldKeys(check, metrics);
  for (const part of parts) checkFog(check, part);
  checkOutputMap(check, metrics);
  checkCertificates(check, metrics);
  for (const version of new Set(metrics.where("nodejs_version_info", "version", 1)))
    checkNodeRelease(check.findings, check.about, version);
  const walletBlocks = metrics.value("wallet_service_local_blocks");
  const [known] = NETWORK_BLOCKS.evaluate(samples);
  const blocks = walletBlocks ?? known?.value ?? 0;
  if (!Number.isSafeInteger(blocks) || blocks <= 0) return { heldKeys, samples };
  const advice =
    "if the server has just started, wait for it to catch up; otherwise check its peers and archives, or the process that writes its ledger";
  const hasConditions = selectFact("servedBlocks").evaluate(samples).length > 0;
  return {
    heldKeys,
    samples,
    height: { subject: "the server", blockCount: BigInt(blocks), advice, hasConditions },
  };
}

function checkParts({ findings, about }: ServerCheck, metrics: Metrics): void {
  for (const part of metrics.findAffected(FAILED_PARTS, "part")) {
    findings.problem(
      about,
      `the ${part} part is starting, has failed or does not respond`,
      "fog run restarts a failed part automatically; if this persists, read its log",
    );
  }
  const nearLimit = metrics.findAffected(FAULTS.growthEndsSoon, "part");
  for (const [part, days] of metrics.by(DAYS_UNTIL_FULL_METRIC, "part")) {
    if (nearLimit.includes(part))
      findings.warning(about, `the ${part} part can grow for only about ${days} more days`, RESIZE_MAPS);
  }
  // Without history, a crash loop looks like failures that were months apart.
  for (const [part, count] of metrics.by(RESTARTS_METRIC, "part")) {
    if (count < RESTART_LIMIT) continue;
    findings.warning(
      about,
      `the ${part} part has failed ${count} times since fog run started`,
      "if the number keeps rising, read the reason in the log of fog run, and check the free memory",
    );
  }
}

function checkResources({ findings, about }: ServerCheck, metrics: Metrics): void {
  if (metrics.shows(FAULTS.openFilesNearLimit)) {
    const [open, limit] = [metrics.value("process_open_fds"), metrics.value("process_max_fds")];
    findings.problem(
      about,
      `the server is running out of file descriptors: ${open} are open, and the open-file limit is ${limit}`,
      "raise the limit (LimitNOFILE= in systemd, or ulimit -n), or find the clients that hold connections open: ss -tn",
    );
  }
  const nearlyFull = metrics.findAffected(FAULTS.diskNearlyFull, "path");
  for (const [path, free] of metrics.by("disk_available_bytes", "path")) {
    if (nearlyFull.includes(path)) reportLowDiskSpace(findings, about, path, free);
  }
}

function checkCertificates({ findings, about }: ServerCheck, metrics: Metrics): void {
  const { name, collateralKind } = EXPIRY_METRIC;
  const kinds = metrics.by(name, "kind");
  for (const [i, [subject, seconds]] of metrics.by(name, "source").entries()) {
    const date = new Date(seconds * 1000);
    if (Number.isNaN(date.getTime())) continue;
    const kind = kinds[i]?.[0] === collateralKind ? "collateral" : "certificate";
    const advice: Advice = {
      code: kinds[i]?.[0] === "report_chain" ? "renewReportChain" : undefined,
      text: "renew it as described under Certificates and attestation collateral in docs/reference/alerts.md",
    };
    checkExpiry(findings, about, { subject, validTo: date.toISOString(), kind }, advice);
  }
}

/** Reports the peers that a node has found to be on another chain, and returns whether it has stopped voting. */
function checkFork({ findings, about }: ServerCheck, metrics: Metrics, status?: NodeStatus): boolean {
  const conflicts = new Map(
    metrics
      .where("consensus_peer_block_conflict", "peer", 1)
      .map((peer) => [peer, `${peer} has a different block at the same height`]),
  );
  for (const { responder_id: peer, block_index, block_id, peer_block_id } of status?.block_conflicts ?? [])
    conflicts.set(peer, `block ${block_index} is ${block_id} on this node, but ${peer_block_id} on ${peer}`);
  const isForked = metrics.value("consensus_forked") === 1 || status?.sync_status === "forked";
  if (isForked) {
    const what = "the chain has forked, so the node has stopped voting and rejects transactions";
    findings.problem(about, [what, ...conflicts.values()].join("; "), FORK_ADVICE);
    return true;
  }
  for (const conflict of conflicts.values()) {
    findings.warning(
      about,
      `a peer is on another chain: ${conflict}`,
      `contact that peer's operator, compare all nodes with mobilecoin doctor, and see ${FORK_RUNBOOK}`,
    );
  }
  return false;
}

/** Reports a node that has lost or cannot honor its votes, and returns whether it is waiting for that reason. */
function checkStoredVotes({ findings, about }: ServerCheck, status?: NodeStatus): boolean {
  if (status?.waiting_reason === undefined) return false;
  findings.problem(about, `the node does not vote yet: ${status.waiting_reason}`, STORED_VOTES_ADVICE);
  return true;
}

/** @param isStallExplained Whether the cause of a stall has already been reported. */
function checkQuorum(check: ServerCheck, metrics: Metrics, isStallExplained: boolean): void {
  const { findings, about } = check;
  const rejected = metrics.where("consensus_peer_handshake_rejected", "peer", 1);
  const unreachable = metrics
    .where("consensus_peer_reachable", "peer", 0)
    .filter((peer) => !rejected.includes(peer))
    .join(", ");
  const hasQuorum = !metrics.shows(FAULTS.noQuorum);
  if (rejected.length > 0) {
    findings.problem(
      about,
      `${hasQuorum ? "" : "the node has no quorum: "}the attested handshake with ${rejected.join(", ")} was rejected`,
      REJECTED_HANDSHAKE_ADVICE,
    );
  }
  if (hasQuorum) {
    if (!isStallExplained) checkProgress(check, metrics);
    if (unreachable !== "")
      findings.warning(about, `the node has a quorum but cannot reach ${unreachable}`, RESTORE_PEERS);
  } else if (unreachable !== "" || rejected.length === 0) {
    findings.problem(
      about,
      `the node has no quorum${unreachable === "" ? "" : `: it cannot reach ${unreachable}`}`,
      "start those peers or restore the connections to them; the node resumes automatically",
    );
  }
}

function checkProgress({ findings, about }: ServerCheck, metrics: Metrics): void {
  const [cause] = metrics.where("consensus_stalled", "cause", 1);
  const peers = metrics.where("consensus_stalled_on_peer", "peer", 1).join(", ");
  if (cause === "peersAhead") {
    findings.problem(
      about,
      `consensus is stalled: the node is behind ${peers} and cannot catch up`,
      "start the quorum set members that are down, because the node fetches blocks only if enough members confirm them, and check the archives in tx_source_urls",
    );
  } else if (cause === "storedVotes") {
    findings.problem(
      about,
      `consensus is stalled: the node is bound by its stored votes from before a restart${peers === "" ? "" : `, and there is no vote from ${peers}`}`,
      STORED_VOTES_ADVICE,
    );
  } else if (cause !== undefined) {
    findings.problem(
      about,
      `consensus is stalled: transactions are pending but no block is forming${peers === "" ? "" : `, and there is no vote from ${peers}`}`,
      "check that the quorum set members are running and synced, including those that are reached only through other peers; the node resumes with the next block",
    );
  }
}

/** The description and the fix for each value of the `cause` label of `ledger_sync_stalled`. */
const STALL_CAUSES: Readonly<Record<string, readonly [what: string, advice: Advice]>> = {
  noQuorum: [
    "too few peers respond to form a quorum",
    {
      code: "checkBlockSource",
      text: "start those peers or restore the connections to them, and check that --quorum-set does not require every peer",
    },
  ],
  ledgerMismatch: [
    "the ledger belongs to a different chain than its peers",
    "check the network setting, or sync this network's ledger into a new directory",
  ],
  noAgreement: [
    "no quorum of peers agrees on the next block",
    "compare the peers with mobilecoin doctor: they may be behind, forked or on another network",
  ],
  archivesUnreadable: [
    "no archive supplies the next block",
    {
      code: "checkBlockSource",
      text: "check the archives in --tx-source-url, and the ledger-distribution processes that publish to them",
    },
  ],
  appendFailed: [
    "the next block cannot be stored",
    "check the disk, and read the reason in the server's log",
  ],
};

function checkLedgerSync(
  { findings, about }: ServerCheck,
  metrics: Metrics,
  reason: string | undefined,
): void {
  const down = metrics.findAffected(FAULTS.syncPeerDown, "peer").join(", ");
  const [cause] = metrics.findAffected(FAULTS.syncStalled, "cause");
  if (cause !== undefined) {
    const [what, advice] = STALL_CAUSES[cause] ?? [cause, "read the reason in the server's log"];
    const details = reason ?? (down === "" ? what : `${what}; no response from ${down}`);
    findings.problem(about, `ledger sync is stalled: ${details}`, advice);
  } else if (down !== "") findings.warning(about, `ledger sync gets no response from ${down}`, RESTORE_PEERS);
}

/** Returns whether any ingest server behind this port holds each published key, and reports if none is held. */
function checkHeldKeys(check: ServerCheck, metrics: Metrics): Map<string, boolean> {
  const keys = metrics.by(KEY_HELD_METRIC, "ingress_key");
  const held = metrics.where(KEY_HELD_METRIC, "ingress_key", 1);
  if (keys.length > 0 && held.length === 0) reportMissingKey(check);
  return new Map(keys.map(([key]) => [key, held.includes(key)]));
}

function checkFog({ findings, about }: ServerCheck, metrics: Metrics): void {
  if (metrics.shows(FAULTS.databaseUnreachable)) {
    findings.problem(about, "the server cannot reach the recovery database", CHECK_DATABASE);
  }
  if (metrics.shows(FAULTS.replicationUnsafe)) {
    findings.warning(
      about,
      "the recovery database's replication is unsafe, so a failover could make phones count a payment twice",
      { code: "checkDatabase", text: "find the reason with mobilecoin doctor $DATABASE_URL" },
    );
  }
  if (metrics.shows(FAULTS.standbyBehind)) {
    const waitSeconds = metrics.value("fog_recovery_db_replication_wait_seconds");
    const slots = metrics
      .findAffected(FAULTS.slotBehind, "slot")
      .map((slot) => `, and replication slot "${slot}" is behind`);
    findings.problem(
      about,
      `new records and reports have been waiting for a database standby for ${waitSeconds} s${slots.join("")}`,
      "start the standby, or remove it as described under Replication in docs/operators/postgresql.md",
    );
  }
  const dropped = metrics.value("fog_recovery_db_connections_lost") ?? 0;
  if (dropped > 0) {
    findings.warning(
      about,
      `${dropped} connections to the recovery database were dropped or went silent since this server started`,
      "the server reconnects automatically; if the number keeps rising, see Troubleshooting in docs/operators/postgresql.md",
    );
  }
  const lost = metrics.value("fog_ingest", "blocks_lost_count") ?? 0;
  if (lost > 0) {
    findings.warning(
      about,
      `the recovery database lost ${lost} blocks since this server started, as happens after a restore or a failover to a lagging replica`,
      {
        code: "checkRescan",
        text: "ingest scans them again automatically; follow docs/operators/fog-server-recovery.md#check-the-keys-of-separate-servers",
      },
    );
  }
  if (
    ["fog_view_gauge", "fog_ledger_gauge"].some((name) => metrics.value(name, "loading_has_stopped") === 1)
  ) {
    findings.problem(about, "the store has stopped loading blocks, because it is full or rejected a record", {
      code: "resizeMaps",
      text: "read the reason in its log, and restart it with a larger --omap-capacity if it is full",
    });
  }
}

function checkOutputMap({ findings, about }: ServerCheck, metrics: Metrics): void {
  const advice =
    "restart the server with a larger --oblivious-outputs; on SGX, first sign a manifest with at least that value";
  if (metrics.shows(FAULTS.outputMapFull)) {
    findings.problem(
      about,
      "the server has stopped loading outputs, because its output map is full or rejected an output, so wallets cannot sync or pay",
      { code: "resizeMaps", text: `read the reason in its log, and if the map is full, ${advice}` },
    );
  } else if (metrics.shows(FAULTS.outputMapNearlyFull)) {
    const entries = metrics.value("fog_ledger_gauge", "output_map_entries");
    const capacity = metrics.value("fog_ledger_gauge", "output_map_capacity");
    findings.warning(about, `the output map is nearly full: it holds ${entries} of ${capacity} outputs`, {
      code: "resizeMaps",
      text: advice,
    });
  }
}
