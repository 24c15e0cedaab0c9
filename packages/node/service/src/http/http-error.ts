import { CodedError } from "@mobilecoin-ts/runtime";

const STATUSES = {
  /** The request line or a header is malformed, or the body ended early. */
  BadRequest: 400,
  /** The body is not valid JSON, or exceeds a limit on nesting, element count or number length. */
  InvalidJson: 400,
  /** A value does not match its schema. The message names the field. */
  InvalidField: 400,
  /** The `Host` or `Origin` header is not allowed. */
  Forbidden: 403,
  NotFound: 404,
  BodyTooLarge: 413,
  UnsupportedMediaType: 415,
  /** Too many large request bodies are being received concurrently. */
  Overloaded: 503,
} as const;

export type HttpErrorCode = keyof typeof STATUSES;

/** A request that the HTTP layer rejects. The message is safe to send to the client, because it never quotes a value. */
export class HttpError extends CodedError<HttpErrorCode> {
  readonly status: number;

  constructor(code: HttpErrorCode, message: string) {
    super("HttpError", code, message, { retryable: code === "Overloaded" });
    this.status = STATUSES[code];
  }
}

/** Returns the type and stack frames of an unexpected error for the log. The message is omitted because it may quote a secret. */
export function errorLocation(error: unknown): string {
  if (!(error instanceof Error)) return "unknown";
  const frames = error.stack?.split("\n").filter((line) => /^\s+at /.test(line)) ?? [];
  return [error.name, ...frames.slice(0, 8).map((line) => line.trim())].join(" ");
}
