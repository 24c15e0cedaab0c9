import { CodedError } from "@mobilecoin-ts/runtime";

type ProcedureErrorCode =
  /** A server does not respond. */
  | "Unreachable"
  /** A server rejects the admin token. */
  | "Unauthenticated"
  /** A server uses another recovery database. */
  | "OtherDatabase"
  /** The two clusters have a server in common. */
  | "SharedServer"
  /** The new cluster publishes under another report id. */
  | "OtherReportId"
  /** A new server does not support the check of its ledger. */
  | "OlderRelease"
  /** A server's key, or the status of a key, does not allow the procedure. */
  | "WrongKey"
  /** The consensus nodes have fewer blocks than Fog has scanned. */
  | "NetworkBehind"
  /** A server has made no progress within the timeout. */
  | "Stalled"
  /** The operator did not confirm an irreversible step. */
  | "NotConfirmed";

/** The reason that a rotation or restore has stopped. The procedure can be repeated after following the advice. */
export class ProcedureError extends CodedError<ProcedureErrorCode> {
  readonly advice: string;

  constructor(code: ProcedureErrorCode, message: string, advice: string) {
    super("ProcedureError", code, message);
    this.advice = advice;
  }
}
