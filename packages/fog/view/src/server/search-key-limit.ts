import type { HandlerContext } from "@connectrpc/connect";
import { SEARCH_KEY_LIMIT_HEADER } from "@mobilecoin-ts/wire/internal";
import { MAX_SEARCH_KEYS } from "../enclave/view-service.ts";

/**
 * States the number of search keys that a query may have. Without it, wallets send at most 500.
 *
 * @param router The router through which queries pass, if any. Nothing is stated unless all of its stores state a limit.
 */
export function stateSearchKeyLimit(
  { responseHeader }: HandlerContext,
  router?: { readonly requestLimit: number | undefined },
): void {
  const limit = router === undefined ? MAX_SEARCH_KEYS : router.requestLimit;
  if (limit === undefined) return;
  responseHeader.set(SEARCH_KEY_LIMIT_HEADER, String(Math.min(limit, MAX_SEARCH_KEYS)));
}
