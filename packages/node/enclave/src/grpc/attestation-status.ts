import { Code, ConnectError } from "@connectrpc/connect";
import { isAttestationFailure } from "../host/remote-failure.ts";

/**
 * Returns the gRPC error that tells a caller to attest again, if the enclave does not know the session or cannot
 * decrypt the message. Returns undefined for any other failure.
 */
export function attestationRefusal(error: unknown): ConnectError | undefined {
  return isAttestationFailure(error)
    ? new ConnectError("Permission Denied (attestation)", Code.PermissionDenied)
    : undefined;
}
