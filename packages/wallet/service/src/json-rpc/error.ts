import { CodedError, type CodedErrorOptions } from "@mobilecoin-ts/runtime";
import { type FullServiceError, fullServiceErrorOf } from "./full-service-errors.ts";
import { type Json, jsonName } from "./values/json.ts";

export type RpcErrorCode =
  /** The request is no JSON. */
  | "ParseError"
  /** It is JSON, and no request, or lacks a parameter, or has a wrong one: the message names it. */
  | "InvalidRequest"
  | "UnknownMethod"
  /** The parameters do not go together. */
  | "InvalidParams"
  /** The ledger is being read anew for the account, and what is known of it is not whole. */
  | "Resyncing"
  /** No gift code of this service. */
  | "GiftCodeNotFound"
  /** What the service does not do: no device is connected, or the ledger does not tell. */
  | "Unavailable"
  /** The service failed by its own fault; its log says where. */
  | "Internal";

/** Numbers and names of the kinds that JSON-RPC has. */
const KINDS = {
  ParseError: [-32700, "ParseError"],
  InvalidRequest: [-32600, "InvalidRequest"],
  // Programs for full-service know a wrong call by this number.
  UnknownMethod: [-32600, "InvalidRequest"],
  InvalidParams: [-32602, "InvalidParams"],
} as const satisfies Partial<Record<RpcErrorCode, readonly [number, string]>>;
const INTERNAL = [-32603, "InternalError"] as const;

/** HTTP statuses of answers to single requests; all others are 200. */
const STATUSES: Partial<Record<string, number>> = {
  ParseError: 400,
  Unauthorized: 401,
  Forbidden: 403,
  RateLimited: 429,
};

export interface RpcErrorOptions extends CodedErrorOptions {
  /** How full-service reports this error, if that does not follow from the code. */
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

export interface ErrorAnswer {
  /** Of HTTP. */
  readonly status: number;
  /** As `data.code` has it. */
  readonly code: string;
  readonly error: Json;
}

/**
 * Returns the JSON-RPC error for an exception. `data.code` is for programs, and `data.facts` holds the values that explain it.
 * If full-service has the same error, `data.server_error` is its variant and `data.details` starts with its text.
 * The message of an unexpected exception is withheld, because it may quote a secret.
 */
export function errorAnswer(error: unknown): ErrorAnswer {
  if (!(error instanceof CodedError)) {
    return errorAnswer(new RpcError("Internal", "the service failed unexpectedly; see its log"));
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
        code: known.code,
        retryable: known.retryable,
        facts: Object.fromEntries(
          Object.entries(known.data).map(([name, fact]) => [jsonName(name), fact.toString()]),
        ),
      },
    },
  };
}

/** Replacements for messages that quote secret input, because callers log errors. */
const REDACTED_MESSAGES: Partial<Record<string, string>> = {
  InvalidMnemonic: "mnemonic is not a recovery phrase: a word is missing, misspelled or out of place",
};

function detailsOf(explanation: string, equivalent: FullServiceError | undefined): string {
  if (equivalent === undefined || explanation.startsWith(equivalent.details)) return explanation;
  return `${equivalent.details.trimEnd()} (${explanation})`;
}
