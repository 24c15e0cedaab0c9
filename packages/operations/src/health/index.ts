export { readAdvice } from "./advice.ts";
export { INSTANCE, NETWORK, selectGauge } from "./chain-queries.ts";
export { COMPONENT_ACTIONS, SOURCE_COMPONENTS } from "./components.ts";
export {
  CONDITIONS,
  type ConditionName,
  describeCondition,
  MAX_LAG,
  MAX_POLLING_LAG,
  RANGE_RESERVE,
  REPORT_RESERVE,
} from "./conditions.ts";
export { EXPIRY_DAYS, EXPIRY_METRIC, FAULTS, NEARLY_FULL_MAP_SHARE } from "./faults.ts";
export {
  DAYS_UNTIL_FULL_METRIC,
  FAILED_PARTS,
  PARTS,
  RESTART_LIMIT,
  RESTARTS_METRIC,
  ROOT_KEY_METRIC,
} from "./fog-parts.ts";
export {
  ACTIVE_HOLDERS,
  HOLDER_COUNTS,
  KEY,
  KEY_HELD_METRIC,
  TAKEOVER_METRIC,
  TAKEOVER_OBSTACLES,
} from "./ingest-backups.ts";
export { FIRST_SAFE_NODE } from "./node-release.ts";
export { formatSelection, Query } from "./query.ts";
