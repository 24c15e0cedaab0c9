/** The helpers that the client package, the wallet service and the apps need. They import no cryptography, so that they load quickly. */
export { findNamedToken, formatAmount, parseAmount } from "./amounts.ts";
export { SdkError } from "./error.ts";
export { LOCAL_NETWORK } from "./network/local-network-url.ts";
export { createIdempotencyKey } from "./payments/random-key.ts";
export {
  COMMON_RESTRICTIONS,
  LIST_FILTERS,
  MISPLACED_PARAMETER,
  PROGRESS_COLUMNS,
  RESTRICTING_WORDS,
  RESTRICTION_SYNONYMS,
  ROUTE_SELECTORS,
} from "./service-restrictions.ts";
export { findToken, findUnit, getDefaultUnit, type TokenSource } from "./tokens.ts";
