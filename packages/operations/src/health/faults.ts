/**
 * The faults that one server's metrics show on their own. The alerts and `doctor` both detect them with these queries and
 * limits. Unlike with a declared condition, `doctor` writes its own description, because it can name peers and causes.
 */
import { INSTANCE, selectGauge } from "./chain-queries.ts";
import { DAYS_UNTIL_FULL } from "./fog-parts.ts";
import { Query } from "./query.ts";

const MAX_STANDBY_WAIT_SECONDS = 10;
const MAX_OPEN_FILES_SHARE = 0.8;
const MIN_FREE_DISK_SHARE = 0.1;
const MIN_DAYS_UNTIL_FULL = 30;
export const NEARLY_FULL_MAP_SHARE = 0.8;

const selectValue = (group: string, op: string) => selectGauge(group, op).maxWithout("op");
const measureMap = (group: string, map: string) =>
  selectValue(group, `${map}_entries`).apply("/", selectValue(group, `${map}_capacity`));

/** The used share of each oblivious map. */
export const MAP_USAGE = {
  view: measureMap("fog_view", "map"),
  "key image": measureMap("fog_ledger", "map"),
  output: measureMap("fog_ledger", "output_map"),
} as const;

export const FREE_DISK_SHARE = Query.select("disk_available_bytes").apply(
  "/",
  Query.select("disk_size_bytes"),
);

export const FAULTS = {
  noQuorum: selectGauge("consensus_scp", "has_quorum").apply("==", 0),
  syncStalled: Query.select("ledger_sync_stalled").apply("==", 1),
  syncPeerDown: Query.select("ledger_sync_peer_up").apply("==", 0),
  databaseUnreachable: Query.select("fog_recovery_db_reachable").apply("==", 0),
  replicationUnsafe: Query.select("fog_recovery_db_replication_unsafe").apply("==", 1),
  standbyBehind: Query.select("fog_recovery_db_replication_wait_seconds").apply(
    ">=",
    MAX_STANDBY_WAIT_SECONDS,
  ),
  slotBehind: Query.select("fog_recovery_db_slot_wait_seconds").apply(">=", MAX_STANDBY_WAIT_SECONDS),
  outputMapNearlyFull: MAP_USAGE.output.apply(">=", NEARLY_FULL_MAP_SHARE).unless(DAYS_UNTIL_FULL, INSTANCE),
  growthEndsSoon: DAYS_UNTIL_FULL.apply("<", MIN_DAYS_UNTIL_FULL),
  outputMapFull: selectValue("fog_ledger", "output_loading_has_stopped").apply("==", 1),
  openFilesNearLimit: Query.select("process_open_fds")
    .apply("/", Query.select("process_max_fds"))
    .apply(">", MAX_OPEN_FILES_SHARE),
  diskNearlyFull: FREE_DISK_SHARE.apply("<", MIN_FREE_DISK_SHARE),
} as const;

/** The remaining validity, in days, below which an expiry is a warning or is critical. */
export const EXPIRY_DAYS = {
  certificate: { warning: 14, critical: 1 },
  collateral: { warning: 7, critical: 1 },
} as const;

/** The metric for expiry times, and the value of its `kind` label that marks attestation collateral. */
export const EXPIRY_METRIC = {
  name: "certificate_expiry_timestamp_seconds",
  collateralKind: "attestation_collateral",
} as const;
