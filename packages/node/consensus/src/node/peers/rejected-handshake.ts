import { Code, ConnectError } from "@connectrpc/connect";
import { EnclaveError } from "@mobilecoin-ts/enclave";

/** Returns whether a peer handshake failed because one side rejected the other, as opposed to a connection failure. */
export function isRejectedHandshake(error: unknown): boolean {
  if (error instanceof EnclaveError) return error.code === "CallFailed";
  return (
    error instanceof ConnectError && [Code.PermissionDenied, Code.FailedPrecondition].includes(error.code)
  );
}
