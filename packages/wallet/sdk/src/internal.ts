export { isCancellationEntry } from "./history/entry.ts";
export { requireLock } from "./payments/cancel.ts";
export {
  type Conditions,
  computeMaxPayment,
  isPoolShort,
  type PoolSize,
  planSplits,
} from "./payments/plan/output-planner.ts";
export { cancellationIdOf, canonicalLeg } from "./payments/terms.ts";
