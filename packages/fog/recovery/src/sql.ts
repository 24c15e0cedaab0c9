import { PostgresError } from "@mobilecoin-ts/service/postgres";
import { RecoveryError } from "./error.ts";

export type Parameter = string | number | boolean | null | Uint8Array;

/** A row returned by the driver. 64-bit integers are selected as text, so that all drivers return the same values. */
export type Row = Readonly<Record<string, unknown>>;

/** Runs parameterized statements (`$1`, `$2` and so on). */
export interface Queries {
  query(statement: string, ...parameters: readonly Parameter[]): Promise<readonly Row[]>;
}

/** A PostgreSQL database, on a server or in this process. */
export interface Sql extends Queries, AsyncDisposable {
  /** False from a failure to reach the database until the next success. */
  readonly isReachable: boolean;
  /**
   * Runs `work` in a transaction, and reruns it if the connection is lost. `attempt` starts at 1. On a later attempt,
   * an earlier one may already have committed.
   */
  transaction<T>(work: (queries: Queries, attempt: number) => Promise<T>): Promise<T>;
}

/** PostgreSQL's error code for a unique constraint violation. */
const UNIQUE_VIOLATION = "23505";

export function isUniqueViolation(error: unknown): boolean {
  if (error instanceof PostgresError)
    return error.is("Statement") && error.data.sqlState === UNIQUE_VIOLATION;
  // The embedded database throws its own errors.
  return error instanceof Error && "code" in error && error.code === UNIQUE_VIOLATION;
}

const U64 = 64;

/** Converts a u64 to a signed PostgreSQL BIGINT with the same bits (06 section 2.11). */
export function toBigint(value: bigint): string {
  return BigInt.asIntN(U64, value).toString();
}

/** Reads a u64 from a column that was selected as text. */
export function u64Of(row: Row, column: string): bigint {
  return BigInt.asUintN(U64, i64Of(row, column));
}

/** Reads a signed integer from a column that was selected as text. */
export function i64Of(row: Row, column: string): bigint {
  const value = row[column];
  if (typeof value !== "string" || !/^-?\d{1,19}$/.test(value)) throw unreadable(column);
  return BigInt(value);
}

/** Returns whether a column is null. */
export function isNull(row: Row, column: string): boolean {
  return row[column] === null || row[column] === undefined;
}

export function bytesOf(row: Row, column: string): Uint8Array {
  const value = row[column];
  if (!(value instanceof Uint8Array)) throw unreadable(column);
  // Return a plain Uint8Array, because a Buffer compares and prints differently.
  return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
}

export function boolOf(row: Row, column: string): boolean {
  const value = row[column];
  if (typeof value !== "boolean") throw unreadable(column);
  return value;
}

export function textOf(row: Row, column: string): string {
  const value = row[column];
  if (typeof value !== "string") throw unreadable(column);
  return value;
}

function unreadable(column: string): RecoveryError {
  return new RecoveryError("Decode", `malformed value in column ${column} of the recovery database`);
}
