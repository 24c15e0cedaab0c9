/** The queries that find our servers among the targets of a Prometheus that also scrapes other programs. */

/** Every server exports one of these metrics. The devnet's and the reference's servers lack the first one. */
const OUR_METRICS =
  '{__name__=~"mobilecoin_build_info|chain_served_blocks|wallet_service_ready|(ledger_db|watcher_peer|fog_[a-z]+)_gauge|fog_.+_num_req|fog_report_served_expiry"}';

/** The job names in the manual and the `app` labels in the chart, which identify a server that has never responded. */
const OUR_NAMES =
  "mobilecoin.*|consensus|consensus-node|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution|watcher|wallet-service|explorer";
const NAMED_TARGETS = `up{job=~"${OUR_NAMES}"} or up{app=~"${OUR_NAMES}"}`;

/** The labels that a pod shares with its replacement, which has another address and may have another name. */
const WORKLOAD = "network, job, namespace, app, service";

/** A server that stays down for more than a day is remembered through its alert. */
const KNOWN_SERVERS = `last_over_time(${OUR_METRICS}[1d]) or last_over_time(ALERTS{alertname="ServerIsDown"}[1d])`;

/** Restricts a query to the targets that have one of our names or a series in `evidence`. */
export function keepOurServers(query: string, evidence = KNOWN_SERVERS): string {
  return `(${query}) and on (${WORKLOAD}, instance) (${NAMED_TARGETS} or ${evidence})`;
}

const countTargets = (evidence: string) => `count by (${WORKLOAD}) (${keepOurServers("up", evidence)})`;

/** The highest count that lasted for about 15 minutes in the last day, which excludes the extra pods of a rolling update. */
const USUAL_COUNT = `max_over_time(min_over_time(${countTargets(OUR_METRICS)}[15m:5m])[1d:5m])`;

/** The number of targets that each workload has lost. Unlike a subtraction, the sum also covers a workload with none left. */
export const SHRUNKEN_WORKLOADS = `sum without (term) (${USUAL_COUNT} or label_replace(-${countTargets(KNOWN_SERVERS)}, "term", "current", "", "")) > 0`;
