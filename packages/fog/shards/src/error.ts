import { CodedError } from "@mobilecoin-ts/runtime";

export type ShardErrorCode =
  /** An enclave call was made out of order. `init` must be called first, and only once. */
  | "InvalidState"
  /** The client's query is malformed or too large. */
  | "InvalidQuery"
  /** A store's reply does not match the query. */
  | "StoreReply"
  /** A store URI is invalid. */
  | "ShardUri"
  /** A string is not a valid block range. */
  | "ShardBlocks"
  /** The number of partitions is out of range. */
  | "EnclaveCount"
  /** The router already has this shard. */
  | "KnownShard";

/** An error thrown by this package, inside or outside the enclave. */
export class ShardError extends CodedError<ShardErrorCode> {
  constructor(code: ShardErrorCode, message: string, cause?: unknown) {
    super("ShardError", code, message, { cause });
  }
}
