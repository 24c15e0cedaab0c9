import { CodedError, type CodedErrorOptions } from "@mobilecoin-ts/runtime";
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
  /** The transaction that funds the gift code is not in the ledger yet. */
  | "GiftCodeNotYetAvailable"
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

/** A refusal by the API itself. What the engine refuses comes as its own errors. */
export class RpcError extends CodedError<RpcErrorCode> {
  constructor(code: RpcErrorCode, message: string, options?: CodedErrorOptions) {
    super("RpcError", code, message, options);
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
 * An error as callers get it: `data.details` is for people, `data.code` for programs, and `data.server_error` for programs that were
 * written for full-service; `data.facts` has numbers and names that explain it. Of errors that nobody foresaw nothing is told: their texts may quote a secret.
 */
export function errorAnswer(error: unknown): ErrorAnswer {
  if (!(error instanceof CodedError)) {
    return errorAnswer(new RpcError("Internal", "the service failed unexpectedly; its log says where"));
  }
  const known: CodedError<string> = error;
  const [code, message] = Object.entries(KINDS).find(([name]) => name === known.code)?.[1] ?? INTERNAL;
  return {
    status: STATUSES[known.code] ?? 200,
    code: known.code,
    error: {
      code,
      message,
      data: {
        server_error: serverError(known),
        details: QUOTING[known.code] ?? known.message,
        code: known.code,
        retryable: known.retryable,
        facts: Object.fromEntries(
          Object.entries(known.data).map(([name, fact]) => [jsonName(name), fact.toString()]),
        ),
      },
    },
  };
}

/** In place of messages that quote what was wrong to the person who typed it: callers write errors into their logs. */
const QUOTING: Partial<Record<string, string>> = {
  InvalidMnemonic: "mnemonic is no recovery phrase: a word is missing, misspelt or out of place",
};

/** What full-service calls the errors whose ids its clients read out of the text. */
const SERVER_ERRORS: Partial<Record<string, string>> = {
  AccountExists: "AccountAlreadyExists",
  AccountNotFound: "AccountNotFound",
  AddressNotFound: "AssignedSubaddressNotFound",
  TransactionLogNotFound: "TransactionLogNotFound",
  TxoNotFound: "TxoNotFound",
};

function serverError({ name, code, data }: CodedError<string>): string {
  const known = SERVER_ERRORS[code];
  return known === undefined ? `${name}(${code})` : `Database(${known}("${data.id ?? ""}"))`;
}
