import { Code, ConnectError } from "@connectrpc/connect";
import { FogError } from "@mobilecoin-ts/fog";
import { SdkError } from "../error.ts";

/** The status codes indicating that a server or proxy rejected a request without processing it. */
const NOT_PROCESSED_CODES: ReadonlySet<Code> = new Set([
  Code.Unauthenticated,
  Code.PermissionDenied,
  Code.FailedPrecondition,
  Code.Unimplemented,
]);

/** The Node.js error codes for connections that were never established. */
const NEVER_CONNECTED: ReadonlySet<unknown> = new Set([
  "ECONNREFUSED",
  "ENOTFOUND",
  "EAI_AGAIN",
  "EHOSTUNREACH",
  "ENETUNREACH",
]);

/**
 * Converts a failed node RPC to an `SdkError`. Other errors are returned unchanged.
 *
 * In the result, `data.taken` is `no` if the node definitely did not process the request. Otherwise it is `unknown`,
 * and callers must not assume that the payment failed.
 *
 * @param wasReceived Whether the node is known to have received a copy of the request.
 */
export function nodeUnavailable(error: unknown, wasSent: boolean, wasReceived = false): unknown {
  if (!(error instanceof ConnectError)) return error;
  const isRejected = NOT_PROCESSED_CODES.has(error.code);
  const mayBeTaken = wasReceived || (wasSent && !isRejected && !neverConnected(error));
  return new SdkError("NodeUnavailable", `the request to the consensus node failed: ${error.rawMessage}`, {
    cause: error,
    retryable: !mayBeTaken && !isRejected,
    data: { code: Code[error.code], taken: mayBeTaken ? "unknown" : "no" },
  });
}

/** The advice for every rejected membership proof. It never depends on which ring member caused the rejection. */
export const RECOVERY_ADVICE =
  "; if the wallet uses Fog, it may have received wrong data: run a recovery scan from block 0, and use another Fog provider if the error persists";

/** Converts a failed Fog request into an `SdkError`, and returns any other error unchanged. */
export function fogUnavailable(error: unknown): unknown {
  if (!(error instanceof ConnectError || error instanceof FogError)) return error;
  const isRejected = error instanceof ConnectError && NOT_PROCESSED_CODES.has(error.code);
  const reason = error instanceof ConnectError ? error.rawMessage : error.message;
  return new SdkError("FogUnavailable", `the request to Fog failed: ${reason}`, {
    cause: error,
    retryable: !isRejected,
  });
}

/** Returns the retryable error to throw if a server is behind the wallet or has returned an incomplete block. */
export function missingBlock(code: "FogUnavailable" | "NodeUnavailable", index: bigint): SdkError {
  const data = { code: "Unavailable", taken: "unknown" };
  return new SdkError(code, `the server does not have the complete block ${index} yet; retry later`, {
    data,
    retryable: true,
  });
}

/** Returns whether an error shows that no connection was established. */
export function neverConnected(error: unknown): boolean {
  for (let reason = error, depth = 0; reason instanceof Error && depth < 10; reason = reason.cause, depth++) {
    // A host can also become unreachable on an open connection, after the request was sent.
    if ("syscall" in reason && (reason.syscall === "read" || reason.syscall === "write")) return false;
    if ("code" in reason && NEVER_CONNECTED.has(reason.code)) return true;
  }
  return false;
}

/** The reason for a read that `StallDetector` has cancelled. */
export const STALLED = "the connection stopped responding";

/** Returns whether a read was cancelled before its timeout, so that it should not count as a full attempt. */
export function isStalled(error: unknown): boolean {
  return error instanceof ConnectError && error.rawMessage === STALLED;
}
