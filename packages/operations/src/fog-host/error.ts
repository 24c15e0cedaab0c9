import { CodedError } from "@mobilecoin-ts/runtime";

type SiteErrorCode =
  /** A sealed key that is still needed belongs to another release's enclave. */
  | "EnclaveChanged"
  /** The ingest part of `fog run` does not respond. */
  | "NotRunning"
  /** A rotation or restore has stopped. */
  | "Procedure";

export class SiteError extends CodedError<SiteErrorCode> {
  readonly advice: string;

  constructor(code: SiteErrorCode, message: string, advice: string) {
    super("SiteError", code, message);
    this.advice = advice;
  }
}
