/** A request to a server has finished. Each retry is a separate request. */
export interface RequestEntry {
  /** The kind of entry. */
  readonly type: "request";
  /** The service that received the request. */
  readonly service: "consensus" | "fogView" | "fogLedger" | "fogReport";
  /** The name of the gRPC method, such as `Query`. */
  readonly method: string;
  /** The time until the response or the failure, in whole milliseconds. */
  readonly durationMs: number;
  /** `ok` if the server responded, or else the name of a gRPC status, such as `Unavailable`. */
  readonly result: string;
}

export type RequestListener = (entry: RequestEntry) => void;
