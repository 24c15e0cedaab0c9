import { CodedError } from "@mobilecoin-ts/runtime";
/** The reasons that this package rejects an input. */
export type CurveErrorCode =
  | "SCALAR_LENGTH"
  | "SCALAR_NOT_CANONICAL"
  | "POINT_LENGTH"
  | "POINT_INVALID"
  | "UNIFORM_LENGTH"
  | "LENGTH_MISMATCH"
  | "INDEX_RANGE"
  | "DISPOSED";

/** The error that this package throws for invalid input. `code` identifies the failure. */
export class CurveError extends CodedError<CurveErrorCode> {
  constructor(code: CurveErrorCode, message: string) {
    super("CurveError", code, message);
  }
}
