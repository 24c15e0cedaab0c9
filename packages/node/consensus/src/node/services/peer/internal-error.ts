import { Code, ConnectError } from "@connectrpc/connect";
import { reasonOf } from "@mobilecoin-ts/runtime";

/** Converts an error that the caller did not cause to a gRPC status. */
export function internalError(error: unknown): ConnectError {
  return new ConnectError(`Internal error: ${reasonOf(error)}`, Code.Internal);
}
