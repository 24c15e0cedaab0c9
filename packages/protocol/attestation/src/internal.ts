export { requireChainDates } from "./verify/chain.ts";
export { diagnoseRejection, findClockError } from "./verify/clock.ts";
