// Only the tests of the other packages use this entry point.
export { RandomnessAudit } from "./testing/randomness-audit.ts";
