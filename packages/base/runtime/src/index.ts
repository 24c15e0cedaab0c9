export { abortable } from "./abortable.ts";
export {
  type Clock,
  createSteadyClock,
  growingPause,
  pause,
  type SteadyClock,
  systemClock,
  wallClock,
} from "./clock.ts";
export { CodedError, type CodedErrorOptions, type ErrorData } from "./coded-error.ts";
export { LruMap } from "./lru-map.ts";
export { LruSet } from "./lru-set.ts";
export { PackedLruMap } from "./packed-lru-map.ts";
export { reasonOf } from "./reason-of.ts";
export { type ResourceExhaustion, resourceExhaustionOf } from "./resource-exhaustion.ts";
export {
  fibonacciDelays,
  fixedDelays,
  linearDelays,
  PEER_RETRY_POLICY,
  type RetryPolicy,
  retry,
} from "./retry.ts";
export { retryAfterOf } from "./retry-after.ts";
export { type Sleep, sleep } from "./sleep.ts";
export { streamChunks } from "./stream-chunks.ts";
export { TaskQueue } from "./task-queue.ts";
export { withTimeLimit } from "./time-limit.ts";
