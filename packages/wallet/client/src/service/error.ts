import { CodedError, type CodedErrorOptions } from "@mobilecoin-ts/runtime";

/**
 * A failed call to the wallet service, or a rejected webhook message. `code` is the service's error code, such as
 * `InsufficientFunds`, or one of the client's: `Unreachable`, `BadResponse` or `InvalidWebhook`. The API reference's
 * error page describes every code.
 */
export class ServiceClientError extends CodedError<string> {
  /** Creates an error with a code and a message, for example to simulate a failed call in a test. */
  constructor(code: string, message: string, options?: CodedErrorOptions) {
    super("ServiceClientError", code, message, options);
  }

  /** Whether a withdrawal may be paid without a new request. No error permits a refund: use `withdrawals.settle`. */
  get outcome(): "unknown" | "unpaid" {
    return this.data.outcome === "unpaid" ? "unpaid" : "unknown";
  }

  /** Makes `instanceof ServiceClientError` also accept the errors of another copy of the client. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    const isNamed = value instanceof Error && value.name === "ServiceClientError" && "outcome" in value;
    // biome-ignore lint/complexity/noThisInStatic: subclasses inherit this method, and need the standard check.
    return super[Symbol.hasInstance](value) || (this === ServiceClientError && isNamed);
  }
}
