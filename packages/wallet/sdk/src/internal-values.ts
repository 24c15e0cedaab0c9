/** The helpers that the service client needs. They import no cryptography, so that it loads quickly. */
export { parseAmount } from "./amounts.ts";
export { createIdempotencyKey } from "./payments/random-key.ts";
