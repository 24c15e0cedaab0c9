import { CodedError } from "@mobilecoin-ts/runtime";

/** The reason that the enclave rejected records. The names follow the protocol (06 section 2.15). */
export type RecordErrorCode =
  /** `makeRoom` was not called, or was called twice. */
  | "EnclaveNotInitialized"
  | "KeyWrongSize"
  /** The search key is all zeros. */
  | "KeyRejected"
  | "ValueTooLarge"
  /** The store is full. */
  | "MapOverflow";

export class RecordError extends CodedError<RecordErrorCode> {
  constructor(code: RecordErrorCode, message: string) {
    super("RecordError", code, message);
  }
}
