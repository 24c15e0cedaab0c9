import type { ViewPart } from "../enclave/view-part.ts";
import type { ViewRequest, ViewService } from "../enclave/view-service.ts";

/** Returns the result of a query to a store without partitions. Throws if the result is not immediately available. */
export function answerNow(store: ViewService, query: ViewRequest): ViewPart {
  const part = store.answer(query);
  if (part instanceof Promise) throw new Error("expected a store without partitions");
  return part;
}
