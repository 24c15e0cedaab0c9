import type { EnclaveRequest } from "@mobilecoin-ts/connection";

export interface CallOptions {
  readonly signal?: AbortSignal | undefined;
}

/**
 * Calls one enclave method and returns the plaintext response. It handles encryption and re-attests if the session is
 * lost.
 */
export type EnclaveCall = (request: EnclaveRequest, options?: CallOptions) => Promise<Uint8Array>;
