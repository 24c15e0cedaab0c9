export { requireChainDates } from "./verify/chain.ts";
export { diagnoseRejection, findClockError, localEvidenceVerifier } from "./verify/clock.ts";
