import { remoteRefusalOf } from "@mobilecoin-ts/enclave";
import { isProposeTxResult } from "../enclave-api/refusal.ts";
import type { ProposeTxResult } from "../propose-tx-result.ts";
import { NodeError } from "./error.ts";

/** The rejection that is reported to a transaction's sender. */
export interface ProposeRejection {
  readonly result: ProposeTxResult;
  /** A human-readable message. Clients should not parse it. */
  readonly message: string;
}

/** Returns the rejection to report for a proposal, or undefined if the transaction did not cause the error. */
export function toProposeRejection(error: unknown): ProposeRejection | undefined {
  if (error instanceof NodeError && error.result !== undefined) {
    return { result: error.result, message: error.message };
  }
  const result = remoteRefusalOf(error)?.data.result;
  if (result === undefined || !isProposeTxResult(result)) return undefined;
  return { result, message: error instanceof Error ? error.message : result };
}
