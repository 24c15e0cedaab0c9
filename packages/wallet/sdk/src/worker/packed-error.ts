import { AccountError, type AccountErrorCode } from "@mobilecoin-ts/account/internal/error";
import { CodedError, type CodedErrorOptions, type ErrorData } from "@mobilecoin-ts/runtime";
import { SdkError, type SdkErrorCode } from "../error.ts";
import { attachOutcome, type ErrorOutcome, findErrorOutcome } from "../payments/model/outcome.ts";

export interface PackedError<Packed> {
  readonly name: string;
  readonly message: string;
  readonly stack: string | undefined;
  /** Set if the error is a `CodedError`. */
  readonly coded?: { readonly code: string; readonly data: ErrorData; readonly retryable: boolean };
  readonly cause?: Packed;
  /** Set if the error has an outcome that is not part of its `data`. */
  readonly outcome?: ErrorOutcome;
}

/** A copy of a `CodedError` whose class the page does not load. It keeps the original name, code and data. */
class RemoteError extends CodedError<string> {}

export function packError<Packed>(error: Error, pack: (part: unknown) => Packed): PackedError<Packed> {
  const { name, message, stack } = error;
  const outcome = error instanceof SdkError ? undefined : findErrorOutcome(error);
  return {
    name,
    message,
    stack,
    ...(error instanceof CodedError
      ? { coded: { code: error.code, data: error.data, retryable: error.retryable } }
      : {}),
    ...(error.cause === undefined ? {} : { cause: pack(error.cause) }),
    ...(outcome && { outcome }),
  };
}

export function unpackError<Packed>(packed: PackedError<Packed>, unpack: (part: Packed) => unknown): Error {
  const error = recreateError(packed, unpack);
  // The copy's own frames would only show the link's message handler.
  if (packed.stack !== undefined)
    Object.defineProperty(error, "stack", { value: packed.stack, writable: true, configurable: true });
  return packed.outcome === undefined ? error : attachOutcome(error, packed.outcome);
}

function recreateError<Packed>(
  { name, message, coded, cause: packed }: PackedError<Packed>,
  unpack: (part: Packed) => unknown,
): Error {
  const cause = packed === undefined ? {} : { cause: unpack(packed) };
  if (coded !== undefined) {
    if (name === "AccountError")
      return Object.assign(new AccountError(coded.code as AccountErrorCode, message, cause), coded);
    const options: CodedErrorOptions = { ...coded, ...cause };
    return name === "SdkError"
      ? new SdkError(coded.code as SdkErrorCode, message, options)
      : new RemoteError(name, coded.code, message, options);
  }
  if (name === "RangeError") return new RangeError(message, cause);
  if (name === "TypeError") return new TypeError(message, cause);
  // Other errors, such as `AbortError`, retain only their name, message, stack and cause.
  const error = new Error(message, cause);
  error.name = name;
  return error;
}
