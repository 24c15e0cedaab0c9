import type { EnclaveRequest } from "@mobilecoin-ts/connection";

export interface CallOptions {
  readonly signal?: AbortSignal | undefined;
}

interface EnclaveCallOptions extends CallOptions {
  /**
   * @internal Returns the request to send instead, given the limit of key images or search keys that the session's server
   * has stated. It is called once before each attempt, because a retry may reach another server.
   */
  readonly fitRequest?: ((limit: number | undefined) => EnclaveRequest) | undefined;
}

/**
 * Calls one enclave method and returns the plaintext response. It handles encryption and re-attests if the session is
 * lost.
 */
export type EnclaveCall = (request: EnclaveRequest, options?: EnclaveCallOptions) => Promise<Uint8Array>;
