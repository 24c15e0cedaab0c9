export { type Caller, QueryQueue, queryCost } from "./server/query-queue.ts";
