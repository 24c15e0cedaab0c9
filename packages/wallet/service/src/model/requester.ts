/** The kind of response that was written to an open connection, or `lost` if none was. */
export type Delivery = "result" | "error" | "lost";

/** The client that waits for the response to one request. */
export interface Requester {
  /** Aborts if the client disconnects, or its deadline passes, before the response is written. */
  readonly gone: AbortSignal;
  /** Resolves once the response is written or lost. It never rejects. */
  readonly response: Promise<Delivery>;
}
