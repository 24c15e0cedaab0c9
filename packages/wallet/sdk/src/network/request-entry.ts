/**
 * A request to a server has finished. Each retry is a separate request.
 *
 * `result` describes only the transport, so it is `ok` even if a node rejects a transaction or an enclave fails
 * attestation. A request that waits for the next block is slow by design.
 */
export interface RequestEntry {
  /** The kind of entry. */
  readonly type: "request";
  /** The service that received the request. */
  readonly service: "consensus" | "fogView" | "fogLedger" | "fogReport" | "archive";
  /** The name of the gRPC method, such as `Query`, or `GET` for an archive. */
  readonly method: string;
  /** The time until the response or the failure, in whole milliseconds. */
  readonly durationMs: number;
  /** `ok` if the server responded, or else the name of a gRPC status, such as `Unavailable`, or `NotFound` for an archive's missing file. */
  readonly result: string;
}

export type RequestListener = (entry: RequestEntry) => void;
