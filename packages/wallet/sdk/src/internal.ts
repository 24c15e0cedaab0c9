export { requireLock } from "./payments/cancel.ts";
export {
  type Conditions,
  computeMaxPayment,
  isPoolShort,
  type PoolSize,
  planSplits,
} from "./payments/plan/output-planner.ts";
export { cancellationIdOf } from "./payments/terms.ts";
