import { CodedError } from "@mobilecoin-ts/runtime";
/** The Fog error codes. Those for key resolution use the protocol's names (07 section 2.6). */
export type FogErrorCode =
  /** The address has no Fog. */
  | "NoFogReportUrl"
  /** The address's report URL is invalid. */
  | "Url"
  /** No response has been fetched from the server at the report URL. */
  | "NoMatchingReportResponse"
  /** The reports' signature chain does not verify against the address's Fog authority. */
  | "Authority"
  /** The server has no report with the address's report id. */
  | "NoMatchingReportId"
  /** The report's enclave is not trusted, or its key is not a valid point. */
  | "IngestReport"
  /** The server has no report at all. */
  | "NoReports"
  /** A report server is unreachable or rejected the request. */
  | "Rpc"
  /** A server's response violates the protocol or contradicts an earlier one. */
  | "BadAnswer"
  /** A server does not yet have data that another server reported. Retry shortly. */
  | "Behind"
  /** The stored account state is damaged, belongs to another account or was written by a later version. */
  | "StoredState";

export class FogError extends CodedError<FogErrorCode> {
  constructor(code: FogErrorCode, message: string, cause?: unknown) {
    super("FogError", code, message, { cause });
  }
}
