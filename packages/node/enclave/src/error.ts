import { CodedError } from "@mobilecoin-ts/runtime";
export type EnclaveErrorCode =
  /** The enclave rejected the call or failed. `remote` holds the reason. */
  | "CallFailed"
  /** An input or output exceeds the call's size limit. */
  | "TooLarge"
  /** Data that crossed the enclave boundary does not match the declaration. */
  | "Protocol"
  /** The call is not declared. */
  | "UnknownCall"
  /** Too many calls are pending. */
  | "Busy"
  /** The enclave has exited. */
  | "Ended"
  /** The enclave failed to start. */
  | "StartFailed"
  /** The bundle could not be built. */
  | "Bundle"
  /** The data was sealed by another enclave or on another machine, or has been modified. */
  | "Unseal"
  /** The host provided no valid attestation evidence. */
  | "Evidence"
  /** The collateral needed to verify a quote could not be fetched. */
  | "Collateral";

/** A failure reported by an enclave. */
export interface RemoteFailure {
  readonly code: string;
  readonly message: string;
  readonly data: Readonly<Record<string, string>>;
}

/** An error at the boundary between an enclave and its host. */
export class EnclaveError extends CodedError<EnclaveErrorCode> {
  readonly remote: RemoteFailure | undefined;
  /** The minimum delay before a retry, in milliseconds. Set only for transient errors. */
  readonly retryAfterMs: number | undefined;

  constructor(
    code: EnclaveErrorCode,
    message: string,
    options: {
      readonly cause?: unknown;
      readonly remote?: RemoteFailure;
      readonly retryAfterMs?: number;
    } = {},
  ) {
    const { cause, retryAfterMs } = options;
    super("EnclaveError", code, message, { cause, retryable: retryAfterMs !== undefined });
    this.remote = options.remote;
    this.retryAfterMs = options.retryAfterMs;
  }
}
