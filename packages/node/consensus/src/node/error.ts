import { CodedError } from "@mobilecoin-ts/runtime";
import type { ProposeTxResult } from "../propose-tx-result.ts";

export type NodeErrorCode =
  /** A requested transaction is not in the cache. */
  | "NotInCache"
  /** The transaction violates a rule, which `result` identifies. */
  | "TransactionRefused"
  /** The ledger could not be read or written. */
  | "Ledger"
  /** The stored votes could not be read or written. */
  | "Votes"
  /** The enclave failed for a reason unrelated to the transaction. */
  | "Enclave"
  /** A peer did not respond or sent an invalid response. */
  | "Peer"
  /** A peer rejected a consensus message as invalid. */
  | "MessageRejected"
  /** The node's configuration is invalid. */
  | "Configuration"
  /** The node is at capacity. The request can be retried later. */
  | "OverCapacity";

export interface NodeErrorOptions {
  readonly cause?: unknown;
  readonly result?: ProposeTxResult;
  /** The hashes (32 bytes each) of the transactions that are not in the cache. */
  readonly txHashes?: readonly Uint8Array[];
}

/** An error in the part of the node that runs outside the enclave. */
export class NodeError extends CodedError<NodeErrorCode> {
  readonly result: ProposeTxResult | undefined;
  readonly txHashes: readonly Uint8Array[];

  constructor(code: NodeErrorCode, message: string, options: NodeErrorOptions = {}) {
    super("NodeError", code, message, { cause: options.cause, retryable: code === "OverCapacity" });
    this.result = options.result;
    this.txHashes = options.txHashes ?? [];
  }
}
