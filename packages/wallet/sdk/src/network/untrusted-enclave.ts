import { SdkError } from "../error.ts";

/** Returns whether an error reports that every server of a service has failed attestation. */
export function isUntrusted(error: unknown): error is SdkError {
  return error instanceof SdkError && error.code === "AttestationRefused";
}

/** Returns whether an error reports that untrusted enclaves have left a payment's outcome unknown. */
export function isBlockedByAttestation(error: unknown): error is SdkError {
  return error instanceof SdkError && error.code === "OutcomeUnknown" && isUntrusted(error.cause);
}
