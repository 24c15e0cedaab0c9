import { CodedError } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import { errorLocation, HttpError } from "@mobilecoin-ts/service/http";
import { INTERNAL_ERROR, REQUEST_ERRORS } from "../../model/error.ts";

/** The service's own codes in a route's error, with their descriptions. */
export const ROUTE_ERRORS = {
  ...REQUEST_ERRORS,
  Internal: INTERNAL_ERROR,
  NotFound: "No route matches the request's method and path.",
  Overloaded: "The service is receiving too many large requests. The call can be retried.",
};

/** HTTP statuses by error code. Other known errors have status 400. */
const STATUSES: Partial<Record<string, number>> = {
  Unauthorized: 401,
  Forbidden: 403,
  ApiKeyNotFound: 404,
  ApprovalNotFound: 404,
  InvoiceNotFound: 404,
  NotFound: 404,
  WebhookNotFound: 404,
  InvoiceConflict: 409,
  RateLimited: 429,
  AccountFull: 503,
  Closed: 503,
  Overloaded: 503,
} satisfies { [Code in keyof typeof ROUTE_ERRORS]?: number };

/** Returns the HTTP status that `pageError` gives an error code. */
export function findStatus(code: string): number {
  return code === "Internal" ? 500 : (STATUSES[code] ?? 400);
}

interface PageError {
  readonly status: number;
  /** The response body, as JSON. */
  readonly body: string;
}

/**
 * Returns the HTTP response for an error. An unexpected error is logged, but its message is left out of the response
 * because it may contain a secret.
 */
export function pageError(error: unknown, logger: Logger): PageError {
  if (!(error instanceof CodedError)) {
    logger.error({ at: errorLocation(error) }, "a request failed unexpectedly");
    return response(500, {
      code: "Internal",
      message: "the service failed unexpectedly; see its log",
      retryable: true,
    });
  }
  const { code, message, retryable, data }: CodedError<string> = error;
  const status = STATUSES[code];
  const isInvalidRequest = error instanceof HttpError && status === undefined;
  // This field indicates whether a feed reader should wait or request redelivery.
  const recovery = data.recovery?.toString();
  return response(status ?? 400, {
    code: isInvalidRequest ? "InvalidArgument" : code,
    message,
    retryable,
    recovery,
    account_id: recovery === "wait" ? data.accountId?.toString() : undefined,
  });
}

function response(status: number, error: object): PageError {
  return { status, body: `${JSON.stringify({ error })}\n` };
}
