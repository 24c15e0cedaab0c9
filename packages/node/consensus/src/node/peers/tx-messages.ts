import { Code, ConnectError } from "@connectrpc/connect";
import { isAttestationFailure, remoteRefusalOf } from "@mobilecoin-ts/enclave";

/**
 * The maximum total size of the transactions in a multi-transaction peer message. gRPC servers accept 4 MiB, but a
 * lower limit avoids delaying other messages on a slow link. The largest transaction that nodes accept is 1 MiB.
 */
export const MAX_TXS_BYTES: number = 1024 * 1024;

/**
 * The `GetTxs` request header that limits the size of the response. The response then contains as many leading
 * transactions as fit, and at least one. Other implementations neither send nor read it, and return all transactions.
 */
export const MAX_TXS_BYTES_HEADER = "max-txs-bytes";

/** The status codes that indicate a problem with the peer or session rather than with the transactions. */
const CONNECTION_ERROR_CODES: readonly Code[] = [
  Code.Unavailable,
  Code.Canceled,
  Code.PermissionDenied,
  Code.Unauthenticated,
];

/**
 * Returns whether a failed message might succeed with fewer transactions. This is the case if it was too large for the
 * peer or the link, or if the peer or this node's enclave rejected one of its transactions.
 */
export function isTxBatchError(error: unknown): boolean {
  if (error instanceof ConnectError) return !CONNECTION_ERROR_CODES.includes(error.code);
  return remoteRefusalOf(error) !== undefined && !isAttestationFailure(error);
}

/** Returns how many leading items fit in `maxBytes`. The first item always counts. */
export function countThatFits(lengths: Iterable<number>, maxBytes = MAX_TXS_BYTES): number {
  let count = 0;
  let bytes = 0;
  for (const length of lengths) {
    bytes += length;
    if (bytes > maxBytes && count > 0) break;
    count++;
  }
  return count;
}
