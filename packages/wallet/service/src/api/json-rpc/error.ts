import { CodedError, type CodedErrorOptions, type ErrorData } from "@mobilecoin-ts/runtime";
import { INTERNAL_ERROR } from "../../model/error.ts";
import { type Json, jsonName } from "../shared/values/json.ts";
import { type FullServiceError, fullServiceErrorOf } from "./full-service-errors.ts";

/** The errors of the JSON-RPC layer. The API reference shows these descriptions. */
export const RPC_ERRORS = {
  ParseError: "The request is not valid JSON.",
  InvalidRequest:
    "The JSON is not a valid request, or a parameter is missing or invalid. The message names the problem.",
  UnknownMethod: "The service has no JSON-RPC method with this name.",
  InvalidParams: "The parameters are inconsistent.",
  Resyncing: "The account is rescanning the ledger, so its data is incomplete. The call can be retried.",
  GiftCodeNotFound: "The gift code is not stored in this service.",
  Unavailable:
    "The service cannot perform the operation, for example because the required data is not in the ledger.",
  Internal: INTERNAL_ERROR,
} satisfies Record<string, string>;

export type RpcErrorCode = keyof typeof RPC_ERRORS;

/** The JSON-RPC error codes and their names. */
const KINDS = {
  ParseError: [-32700, "ParseError"],
  InvalidRequest: [-32600, "InvalidRequest"],
  // Clients of full-service recognize an invalid call by this code.
  UnknownMethod: [-32600, "InvalidRequest"],
  InvalidParams: [-32602, "InvalidParams"],
} as const satisfies Partial<Record<RpcErrorCode, readonly [number, string]>>;
const INTERNAL = [-32603, "InternalError"] as const;

/** The fields of an SDK error that only the SDK's own functions read. */
const SDK_ONLY_FACTS: ReadonlySet<string> = new Set(["goal", "pays", "suspect"]);

/** The HTTP status for each error code in a non-batch request. All other responses have status 200. */
const STATUSES: Partial<Record<string, number>> = {
  ParseError: 400,
  Unauthorized: 401,
  Forbidden: 403,
  RateLimited: 429,
};

export interface RpcErrorOptions extends CodedErrorOptions {
  /**
   * The form in which full-service reports this error. It is needed only if it cannot be derived from the error code.
   */
  readonly fullService?: FullServiceError | undefined;
}

/** An error of the API layer. The engine and the SDK throw their own errors. */
export class RpcError extends CodedError<RpcErrorCode> {
  readonly fullService: FullServiceError | undefined;

  constructor(code: RpcErrorCode, message: string, options?: RpcErrorOptions) {
    super("RpcError", code, message, options);
    this.fullService = options?.fullService;
  }
}

export interface RpcErrorResponse {
  /** The HTTP status. */
  readonly status: number;
  /** The value of `data.code`. */
  readonly code: string;
  readonly error: Json;
}

/**
 * Returns the JSON-RPC error for an exception. `data.code` is a machine-readable code, and `data.facts` holds the
 * values that explain the error. If full-service has the same error, `data.server_error` is full-service's error
 * variant and `data.details` starts with full-service's message. `data.message` has only this service's explanation.
 * The message of an unexpected exception is withheld, because it may contain a secret.
 *
 * @param maySubmit Whether the method submits transactions. An unexpected exception then leaves the outcome unknown.
 * @param outcome The facts about the call's payment, for an error that does not state them itself.
 */
export function errorResponse(error: unknown, maySubmit = false, outcome: ErrorData = {}): RpcErrorResponse {
  if (!(error instanceof CodedError)) {
    const advice = maySubmit
      ? ". The transaction may have been submitted, so check its log or repeat the call with the same idempotency_key or tx_proposal"
      : "";
    return errorResponse(
      new RpcError("Internal", `the service failed unexpectedly; see its log${advice}`),
      maySubmit,
      outcome,
    );
  }
  const known: CodedError<string> = error;
  const [code, message] = Object.entries(KINDS).find(([name]) => name === known.code)?.[1] ?? INTERNAL;
  const equivalent = (error instanceof RpcError && error.fullService) || fullServiceErrorOf(known);
  const explanation = REDACTED_MESSAGES[known.code] ?? known.message;
  return {
    status: STATUSES[known.code] ?? 200,
    code: known.code,
    error: {
      code,
      message,
      data: {
        server_error: equivalent?.serverError ?? `${known.name}(${known.code})`,
        details: detailsOf(explanation, equivalent),
        message: explanation,
        code: known.code,
        retryable: known.retryable,
        facts: Object.fromEntries(
          Object.entries({ ...outcome, ...known.data })
            .filter(([name]) => !SDK_ONLY_FACTS.has(name))
            .map(([name, fact]) => [jsonName(name), fact.toString()]),
        ),
      },
    },
  };
}

/** Replacements for error messages that would quote secret input. They are needed because callers log errors. */
const REDACTED_MESSAGES: Partial<Record<string, string>> = {
  InvalidMnemonic: "mnemonic is not a recovery phrase: a word is missing, misspelled or out of place",
};

function detailsOf(explanation: string, equivalent: FullServiceError | undefined): string {
  if (equivalent === undefined || explanation.startsWith(equivalent.details)) return explanation;
  return `${equivalent.details.trimEnd()} (${explanation})`;
}
