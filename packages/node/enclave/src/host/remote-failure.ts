import { EnclaveError, type RemoteFailure } from "../error.ts";

/** Returns the failure that the enclave reported when it rejected a call, or undefined for any other error. */
export function remoteRefusalOf(error: unknown): RemoteFailure | undefined {
  return error instanceof EnclaveError && error.code === "CallFailed" ? error.remote : undefined;
}

/**
 * Returns whether the enclave rejected a call with an attestation error, such as an unknown session or a message that
 * fails to decrypt.
 */
export function isAttestationFailure(error: unknown): boolean {
  return remoteRefusalOf(error)?.code === "Attest";
}
