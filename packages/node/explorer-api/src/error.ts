import { CodedError, type CodedErrorOptions } from "@mobilecoin-ts/runtime";

export type ExplorerErrorCode =
  /** The block, token or route does not exist. */
  | "NotFound"
  /**
   * A parameter is invalid. `data.parameter` is the parameter's name, and the message describes the accepted values.
   */
  | "InvalidParameter"
  | "MethodNotAllowed"
  /** The limit on event stream listeners has been reached. */
  | "TooManyListeners"
  /** The explorer's configuration or ledger is unusable. */
  | "InvalidConfig";

/** An error from the explorer. */
export class ExplorerError extends CodedError<ExplorerErrorCode> {
  constructor(code: ExplorerErrorCode, message: string, options: CodedErrorOptions = {}) {
    super("ExplorerError", code, message, options);
  }
}
