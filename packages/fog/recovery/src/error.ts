import { CodedError } from "@mobilecoin-ts/runtime";
/** The reason that a recovery database operation failed. The names follow the protocol (06 section 2.11.4). */
export type RecoveryErrorCode =
  /** The database is unreachable, or the connection was lost too many times. It is safe to retry. */
  | "Connection"
  /** The ingress key is unknown. */
  | "MissingIngressKey"
  /** The ingress key already exists. */
  | "IngressKeyUnsuccessfulInsert"
  /** The database has lost an ingest server's blocks or key, or the server's invocation is decommissioned. */
  | "StaleScanPosition"
  /** Another ingest server has replaced this server's lease. */
  | "LeaseLost"
  | "UserEventSchemaViolation"
  | "IngestedBlockSchemaViolation"
  /** A stored value is malformed. */
  | "Decode"
  /** The schema is incomplete, the database has an unsupported version, or the role cannot use a table that it needs. */
  | "Schema";

export class RecoveryError extends CodedError<RecoveryErrorCode> {
  constructor(code: RecoveryErrorCode, message: string, cause?: unknown) {
    super("RecoveryError", code, message, { cause, retryable: code === "Connection" });
  }
}
