/**
 * The queries that find our servers among the targets of a Prometheus that also scrapes other programs. Another program
 * with a common name, such as `consensus`, matches only if it has not responded for 30 days or has never done so.
 */

/** Every server exports one of these metrics. The devnet's and the reference's servers lack the first one. */
const OUR_METRICS =
  '{__name__=~"mobilecoin_build_info|chain_served_blocks|wallet_service_ready|(ledger_db|watcher_peer|fog_[a-z]+)_gauge|fog_.+_num_req|fog_report_served_expiry"}';

/** The job names in the manual and the `app` labels in the chart. Other programs also use the common ones. */
const OUR_NAMES = "mobilecoin.*|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution";
const COMMON_NAMES = "consensus|consensus-node|watcher|wallet-service|explorer";

const selectNamed = (names: string, wrap = (selector: string) => selector) =>
  ["job", "app"].map((label) => wrap(`up{${label}=~"${names}"}`)).join(" or ");

const NAMED_TARGETS = selectNamed(OUR_NAMES);

/** The labels that a pod shares with its replacement, which has another address and may have another name. */
const WORKLOAD = "network, job, namespace, app, service";
export const TARGET = `${WORKLOAD}, instance`;

const HAS_RESPONDED = `(${selectNamed(COMMON_NAMES, (up) => `max_over_time(${up}[30d])`)})`;
const OTHER_PROGRAMS = `${HAS_RESPONDED} == 1 unless on (${WORKLOAD}) last_over_time(${OUR_METRICS}[1d])`;

/** A common name counts only for a target that has never responded, and whose workload is not known to be another program. */
const SILENT_TARGETS = `(${HAS_RESPONDED} == 0 unless on (${WORKLOAD}) (${OTHER_PROGRAMS}))`;

/** A server that stays down for more than a day is remembered through its alert. */
const KNOWN_SERVERS = `last_over_time(${OUR_METRICS}[1d]) or last_over_time(ALERTS{alertname="ServerIsDown"}[1d]) or ${SILENT_TARGETS}`;

/** Restricts a query to the targets that have one of our names or a series in `evidence`. */
export function keepOurServers(query: string, evidence = KNOWN_SERVERS): string {
  return `(${query}) and on (${TARGET}) (${NAMED_TARGETS} or ${evidence})`;
}

const countTargets = (evidence: string) => `count by (${WORKLOAD}) (${keepOurServers("up", evidence)})`;

const RECENT_COUNTS = `${countTargets(OUR_METRICS)}[15m:5m]`;

/** The highest count that lasted for 10 to 15 minutes in the last day, which excludes the extra pods of a rolling update. */
const USUAL_COUNT = `max_over_time((min_over_time(${RECENT_COUNTS}) and count_over_time(${RECENT_COUNTS}) > 1)[1d:5m])`;

/** The number of targets that each workload has lost. Unlike a subtraction, the sum also covers a workload with none left. */
const SHRUNKEN_WORKLOADS = `sum without (term) (${USUAL_COUNT} or label_replace(-${countTargets(KNOWN_SERVERS)}, "term", "current", "", "")) > 0`;

/**
 * Returns the workloads that have lost targets, unless every lost target is in `excused`. Subtracting the excused targets
 * would let the old pods of a rolling update hide a real loss.
 */
export function findShrunkenWorkloads(excused: string): string {
  const lost = `last_over_time(up[25h]) unless up unless on (${TARGET}) (${excused})`;
  return `(${SHRUNKEN_WORKLOADS}) and on (${WORKLOAD}) (${lost})`;
}
