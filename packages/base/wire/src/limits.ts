/** The checks that hosts and wallets run before they decode a message. Enclaves must not import them. */
export { checkFieldCount } from "./field-count.ts";
export {
  BLOCK_LIMIT,
  countAllowedFields,
  DEFAULT_LIMIT,
  findDeclaredMethod,
  findResponseLimit,
  LIST_LIMIT,
  type MessageLimit,
  ORIGIN_LIMIT,
  PROOFS_LIMIT,
} from "./message-limits.ts";
