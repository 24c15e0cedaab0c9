import { CodedError, type CodedErrorOptions } from "@mobilecoin-ts/runtime";

export type PostgresErrorCode =
  /** The connection string is malformed or has an unsupported parameter. */
  | "InvalidUrl"
  /** The login or the TLS handshake failed. Retrying does not help until the configuration changes. */
  | "Rejected"
  /** No suitable host is available. No statement was sent, so it is safe to retry. */
  | "CannotConnect"
  /** The session is closed. A statement or commit that was in progress may or may not have taken effect. */
  | "ConnectionLost"
  /** The statement failed and had no effect. Serialization failures and deadlocks are retryable. */
  | "Statement";

/** A PostgreSQL failure. The message never contains a password. */
export class PostgresError extends CodedError<PostgresErrorCode, { Statement: { sqlState: string } }> {
  constructor(code: PostgresErrorCode, message: string, options: CodedErrorOptions = {}) {
    const retryable = code === "CannotConnect" || code === "ConnectionLost";
    super("PostgresError", code, message, { retryable, ...options });
  }
}

export function invalidUrl(problem: string): PostgresError {
  return new PostgresError("InvalidUrl", `invalid PostgreSQL connection string: ${problem}`);
}

/**
 * Returns whether a SQLSTATE means that the connection is unusable: a connection exception (class 08, which includes
 * all of PgBouncer's errors), a server that is starting or stopping (57P), too many connections, a transaction that
 * was idle for too long, or a primary that has become read-only.
 */
export function isConnectionFailure(sqlState: string): boolean {
  return /^(08...|57P..|53300|25P03|25006)$/.test(sqlState);
}
