/** The helpers that the client package needs. They import no cryptography, so that they load quickly. */
export { formatAmount, parseAmount } from "./amounts.ts";
export { SdkError } from "./error.ts";
export { LOCAL_NETWORK } from "./network/local-network-url.ts";
export { createIdempotencyKey } from "./payments/random-key.ts";
