import { Code, ConnectError } from "@connectrpc/connect";
import { FogError } from "@mobilecoin-ts/fog";
import { SdkError } from "../error.ts";

/** Codes by which a server, or whatever stands before it, says that it did not look at the request. */
const TURNED_AWAY: ReadonlySet<Code> = new Set([
  Code.Unauthenticated,
  Code.PermissionDenied,
  Code.FailedPrecondition,
  Code.Unimplemented,
]);

/** Node.js's names for connections that never came about. */
const NEVER_CONNECTED: ReadonlySet<unknown> = new Set([
  "ECONNREFUSED",
  "ENOTFOUND",
  "EAI_AGAIN",
  "EHOSTUNREACH",
  "ENETUNREACH",
]);

/**
 * The wallet's error for a failed call to a node; what is no failure of a call stays as it is. `data.taken` is `no` where
 * the node cannot have acted on the request, else `unknown`: then nobody should take it for a failure of the payment.
 */
export function nodeUnavailable(error: unknown, wasSent: boolean): unknown {
  if (!(error instanceof ConnectError)) return error;
  const isRefusal = TURNED_AWAY.has(error.code);
  const mayBeTaken = wasSent && !isRefusal && !neverConnected(error);
  return new SdkError("NodeUnavailable", `the consensus node did not take the request: ${error.rawMessage}`, {
    cause: error,
    retryable: !mayBeTaken && !isRefusal,
    data: { code: Code[error.code], taken: mayBeTaken ? "unknown" : "no" },
  });
}

/** The wallet's error for a failed call to Fog; what is no failure of a call stays as it is. */
export function fogUnavailable(error: unknown): unknown {
  if (!(error instanceof ConnectError || error instanceof FogError)) return error;
  const isRefusal = error instanceof ConnectError && TURNED_AWAY.has(error.code);
  const reason = error instanceof ConnectError ? error.rawMessage : error.message;
  return new SdkError("FogUnavailable", `Fog cannot be asked: ${reason}`, {
    cause: error,
    retryable: !isRefusal,
  });
}

/** Returns the retryable error for a server that is behind the wallet, or that returned an incomplete block. */
export function missingBlock(code: "FogUnavailable" | "NodeUnavailable", index: bigint): SdkError {
  const data = { code: "Unavailable", taken: "unknown" };
  return new SdkError(code, `the server does not have all of block ${index} yet; retry later`, {
    data,
    retryable: true,
  });
}

function neverConnected(error: unknown): boolean {
  for (let reason = error, depth = 0; reason instanceof Error && depth < 10; reason = reason.cause, depth++) {
    if ("code" in reason && NEVER_CONNECTED.has(reason.code)) return true;
  }
  return false;
}
