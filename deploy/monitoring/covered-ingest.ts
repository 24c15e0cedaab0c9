/** The query for ingest servers whose failure needs no page, because another server is scanning with their key. */

import {
  ACTIVE_HOLDERS,
  FAILED_PARTS,
  formatSelection,
  KEY,
  KEY_HELD_METRIC,
  PARTS,
} from "@mobilecoin-ts/operations/health";
import { CHAIN_METRICS } from "@mobilecoin-ts/service/internal";
import { TARGET } from "./targets.ts";

/** A dead server exports nothing, so its last samples identify it. */
const recall = (selector: string) => `last_over_time(${selector}[7d])`;

/** A takeover replaces only ingest and its block source, not the other roles behind the same target. */
const OTHER_ROLES = [
  formatSelection(
    CHAIN_METRICS.servedBlocks.name,
    { role: { noneOf: ["fog-ingest", "ledger-sync", "watcher"] } },
    recall,
  ),
  recall("fog_report_served_expiry"),
].join(" or ");

const COVERED_SERVERS = [
  `${recall(KEY_HELD_METRIC)} == 1`,
  `and on (${KEY.join(", ")}) (${ACTIVE_HOLDERS.promql})`,
  `unless on (${TARGET}) (up == 1 or ${OTHER_ROLES})`,
].join(" ");

/** A host of `fog run` has every role, so it replaces another one completely if all of its parts are ready. */
const SERVING_HOSTS = `${PARTS.promql} unless on (${TARGET}) (${CHAIN_METRICS.notReadyReason.name} or (${FAILED_PARTS.promql}))`;

const COVERED_HOSTS = [
  `${recall(KEY_HELD_METRIC)} == 1`,
  `and on (${KEY.join(", ")}) (${ACTIVE_HOLDERS.promql} and on (${TARGET}) (${SERVING_HOSTS}))`,
  `and on (${TARGET}) ${recall(PARTS.promql)}`,
].join(" ");

const addHost = (query: string) => `label_replace(${query}, "host", "$1", "instance", "(.+?)(:[0-9]+)?")`;

/** Only the chart's Service shows that a ledger sync or a watcher supplies nothing but the ingest server in its pod. */
const SIDECARS = recall('up{service=~"fog-ingest-.+-metrics"}');

/** The targets of those servers and hosts, and of the servers' sidecars. */
export const COVERED_INGEST = `(${COVERED_SERVERS}) or (${COVERED_HOSTS}) or (${addHost(SIDECARS)} and on (network, host) ${addHost(COVERED_SERVERS)})`;
