import { Code, ConnectError } from "@connectrpc/connect";
import { EnclaveError } from "../error.ts";
import { isAttestationFailure } from "../host/remote-failure.ts";

/**
 * Returns the gRPC error that tells a caller to attest again, if the enclave does not know the session or cannot
 * decrypt the message, or to retry later, if the enclave is busy. Returns undefined for any other failure.
 */
export function attestationRefusal(error: unknown): ConnectError | undefined {
  if (error instanceof EnclaveError && error.code === "Busy")
    return new ConnectError("Temporarily over capacity", Code.Unavailable);
  return isAttestationFailure(error)
    ? new ConnectError("Permission Denied (attestation)", Code.PermissionDenied)
    : undefined;
}
