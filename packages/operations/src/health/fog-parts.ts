/** The queries about the parts of `fog run`, whose metrics share one admin port and differ in their `part` label. */
import { INSTANCE, SERVER } from "./chain-queries.ts";
import { Query } from "./query.ts";

const UP_METRIC = "fog_part_up";
export const RESTARTS_METRIC = "fog_part_restarts";
/** The number of restarts from which a part may be in a crash loop. */
export const RESTART_LIMIT = 3;

export const ROOT_KEY_METRIC = "fog_root_key_on_host";

export const DAYS_UNTIL_FULL_METRIC = "fog_part_days_until_full";
/** The forecast for maps that grow automatically. They can start nearly full, so their used share needs no warning. */
export const DAYS_UNTIL_FULL = Query.select(DAYS_UNTIL_FULL_METRIC);

/** The supervised parts. Only `fog run` has any. */
export const PARTS = Query.select(UP_METRIC);

const selectParts = (...oneOf: string[]) => Query.select(UP_METRIC, { part: { oneOf } });

/** The parts that have their own process. Ingest and view have one only on PostgreSQL. */
const processes = selectParts("chain", "ledger").or(
  selectParts("ingest", "view").and(Query.select("fog_recovery_db_reachable"), INSTANCE),
);

/** The parts that are not running, or whose process has not returned its metrics. */
export const FAILED_PARTS = PARTS.apply("==", 0).or(
  processes.unless(Query.select("mobilecoin_build_info"), SERVER),
);
