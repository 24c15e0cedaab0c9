import type { Route } from "@mobilecoin-ts/ui/route";

/** The route that opens an offer for review. */
export const TAKE_OFFER_PATH = "/pay/swap/take";

/** Returns whether a route holds an offer. */
export function isOfferLink({ path, query }: Route): boolean {
  return path === TAKE_OFFER_PATH && query.has("offer");
}
