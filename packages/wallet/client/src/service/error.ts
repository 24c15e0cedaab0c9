import { CodedError, type CodedErrorOptions } from "@mobilecoin-ts/runtime";

/**
 * A failed call to the wallet service, or a rejected webhook message. `code` is the service's error code, such as
 * `InsufficientFunds`, or one of the client's:
 *
 * - `Unreachable`: no complete response arrived in time.
 * - `BadResponse`: the response came from something other than an active wallet service, such as a proxy.
 * - `InvalidWebhook`: a message is not genuine.
 */
export class ServiceClientError extends CodedError<string> {
  constructor(code: string, message: string, options?: CodedErrorOptions) {
    super("ServiceClientError", code, message, options);
  }

  /** Whether a withdrawal may still be paid. Unless this is `unpaid`, repeat the call with the same idempotency key. */
  get outcome(): "unknown" | "unpaid" {
    return this.data.outcome === "unpaid" ? "unpaid" : "unknown";
  }
}
