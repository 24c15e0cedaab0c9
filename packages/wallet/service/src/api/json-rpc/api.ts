import { type Document, DocumentError } from "@mobilecoin-ts/documents";
import type { ErrorData } from "@mobilecoin-ts/runtime";
import { type Counter, type Logger, silentLogger } from "@mobilecoin-ts/service";
import { errorLocation, HttpError, parseJsonDocument } from "@mobilecoin-ts/service/http";
import type { Caller, Guard } from "../../guard/guard.ts";
import type { WalletEngine } from "../../model/engine.ts";
import type { Requester } from "../../model/requester.ts";
import { describeExcluded, isLedgerCall } from "../shared/ledger-only.ts";
import { isIdempotencyKeyName } from "../shared/restricting-names.ts";
import type { Members } from "../shared/unknown-fields.ts";
import { formatJsonLine, isJsonText, type Json, type JsonText } from "../shared/values/json.ts";
import type { WatchedResponse } from "../shared/watch-response.ts";
import { errorResponse, RpcError } from "./error.ts";
import { WALLET_DISABLED } from "./full-service-errors.ts";
import type { Method } from "./method.ts";
import { readRequestOutcome, type SpendingRequest } from "./request-outcome.ts";
import { type ResponseBody, readAhead } from "./response-body.ts";
import type { ServiceFacts } from "./service-facts.ts";

/**
 * The guard that decides whether a call may proceed and which view of the engine the call uses. If the guard implements
 * `authenticate`, a caller without a valid key is rejected before the request body is read.
 */
export type CallGuard = Pick<Guard, "admit"> & Partial<Pick<Guard, "authenticate">>;

export interface ApiOptions {
  readonly methods: readonly Method[];
  /** Whether to serve and list only those of `methods` that a ledger-only service allows. */
  readonly isLedgerOnly?: boolean;
  readonly guard: CallGuard;
  readonly facts: ServiceFacts;
  /** The counter metric for the guard's decisions, by method and outcome. */
  readonly calls?: Counter<"method" | "outcome">;
  /**
   * The logger for method names, error codes and the names of unknown parameters. Values and results are never logged.
   */
  readonly logger?: Logger;
}

/** A response with its HTTP status. */
export interface ApiResponse<Body = ResponseBody> {
  readonly status: number;
  readonly body: Body;
}

/** The parts of an HTTP request that all calls in its body share. */
interface Exchange {
  readonly caller: Caller;
  readonly outsideBody: Members;
  readonly watch: (() => WatchedResponse) | undefined;
}

export const MAX_BATCH = 1000;
/** The maximum number of JSON elements in a request. Syncing a view-only account requires five elements per output. */
export const MAX_ELEMENTS = 1_000_000;
/** The maximum for a ledger-only service, whose callers are the public and whose lists have at most 1,000 outputs. */
export const MAX_LEDGER_ELEMENTS = 100_000;

/** A JSON-RPC 2.0 handler that serves the methods of one API version. */
export class JsonRpcApi {
  readonly methods: ReadonlyMap<string, Method>;
  readonly #options: ApiOptions;
  readonly #logger: Logger;

  constructor(options: ApiOptions) {
    const served = options.methods.filter(
      ({ name }) => !options.isLedgerOnly || isLedgerCall("jsonRpc", name),
    );
    this.methods = new Map(served.map((method) => [method.name, method]));
    this.#options = options;
    this.#logger = options.logger ?? silentLogger;
  }

  /**
   * Returns an error response if the caller has no valid API key. Returns undefined if the request body may be read.
   */
  authenticate(caller: Caller): ApiResponse<string> | undefined {
    try {
      this.#options.guard.authenticate?.(caller);
      return undefined;
    } catch (error) {
      this.#options.calls?.inc({ method: "unknown", outcome: "refused" });
      return this.#rejection(error, {});
    }
  }

  /**
   * Handles a request, or a batch of requests in order. Never rejects, but reading a long body can. In that case, or if
   * the caller stops reading, the rest of a batch is not handled.
   *
   * @param watch Returns the connection that will carry the response. Each call must return the same object.
   */
  async answer(
    text: string,
    caller: Caller,
    outsideBody: Members = [],
    watch?: Exchange["watch"],
  ): Promise<ApiResponse> {
    const exchange = { caller, outsideBody, watch };
    let requests: Document;
    try {
      requests = parseJsonDocument(text, this.#options.isLedgerOnly ? MAX_LEDGER_ELEMENTS : MAX_ELEMENTS);
    } catch (error) {
      return this.#rejection(
        error instanceof HttpError ? new RpcError("ParseError", error.message) : error,
        {},
      );
    }
    if (!Array.isArray(requests)) return this.#handleRequest(requests, exchange);
    if (requests.length === 0 || requests.length > MAX_BATCH) {
      const reason = `a batch must have 1 to ${MAX_BATCH} requests, but this one has ${requests.length}`;
      return this.#rejection(new RpcError("InvalidRequest", reason), {});
    }
    return { status: 200, body: await readAhead(this.#handleBatch(requests, exchange)) };
  }

  async *#handleBatch(requests: readonly Document[], exchange: Exchange): JsonText {
    for (const [i, request] of requests.entries()) {
      const { body } = await this.#handleRequest(request, exchange);
      yield i === 0 ? "[" : ",";
      yield* typeof body === "string" ? [body] : body;
    }
    yield "]";
  }

  async #handleRequest(request: Document, { caller, outsideBody, watch }: Exchange): Promise<ApiResponse> {
    const known: { id?: Json; method?: string } = {};
    let spending: SpendingRequest | undefined;
    let hasFailed = false;
    const watchRequester = (): Requester | undefined => {
      if (watch === undefined) return undefined;
      const { gone, isWritten } = watch();
      return { gone, response: isWritten.then((is) => (is ? (hasFailed ? "error" : "result") : "lost")) };
    };
    try {
      if (!isObject(request)) throw new RpcError("InvalidRequest", "a request must be a JSON object");
      known.id = idOf(request.get("id"));
      const name = request.get("method");
      if (typeof name !== "string") throw new RpcError("InvalidRequest", "the request has no method name");
      known.method = name;
      const method = this.methods.get(name);
      if (method === undefined) throw this.#explainMissing(name);
      const outside = [
        ...outsideBody,
        ...[...request].filter(([name]) => name !== "params" && name !== "id"),
      ];
      spending = { method, params: request.get("params"), outside };
      if (outside.some(([name, value]) => value !== null && isIdempotencyKeyName(name)))
        throw misplacedKeyError();
      const engine = await this.#admit(caller, method, request.get("params"));
      spending.engine = engine;
      const context = { engine, facts: this.#options.facts, logger: this.#logger, watchRequester };
      const result = await method.call(context, request.get("params") ?? undefined, outside);
      const body = isJsonText(result)
        ? await readAhead(wrapResult(name, result, known.id))
        : formatJsonLine({ method: name, result, jsonrpc: "2.0", id: known.id });
      this.#logger.debug({ method: name }, "call succeeded");
      return { status: 200, body };
    } catch (error) {
      hasFailed = true;
      return this.#rejection(
        error,
        known,
        spending && (await readRequestOutcome(spending, asInvalidRequest(error))),
      );
    }
  }

  #explainMissing(name: string): RpcError {
    if (this.#options.methods.some((declared) => declared.name === name))
      return new RpcError("Unavailable", describeExcluded(name), { fullService: WALLET_DISABLED });
    return new RpcError(
      "UnknownMethod",
      "unknown method; send a GET request to this URL to list the methods",
    );
  }

  async #admit(
    caller: Caller,
    { name: method, scope, isPolled }: Method,
    params: Document | undefined,
  ): Promise<WalletEngine> {
    const { guard, calls } = this.#options;
    try {
      const engine = await guard.admit({
        caller,
        method,
        scope,
        ...(isPolled && { pollId: identifyPoll(params) }),
      });
      calls?.inc({ method, outcome: "admitted" });
      return engine;
    } catch (error) {
      calls?.inc({ method, outcome: "refused" });
      throw error;
    }
  }

  #rejection(
    error: unknown,
    { id = null, method }: { readonly id?: Json; readonly method?: string },
    outcome?: ErrorData,
  ): ApiResponse<string> {
    const called = method === undefined ? undefined : this.methods.get(method);
    const {
      status,
      error: body,
      code,
    } = errorResponse(asInvalidRequest(error), called?.scope === "submit", outcome);
    const call = { method: called?.name, code };
    if (code === "Internal")
      this.#logger.error({ ...call, at: errorLocation(error) }, "call failed unexpectedly");
    else this.#logger.info(call, "call rejected");
    return { status, body: formatJsonLine({ method, error: body, jsonrpc: "2.0", id }) };
  }
}

async function* wrapResult(method: string, result: JsonText, id: Json): JsonText {
  yield `{"method":${formatJsonLine(method)},"result":`;
  yield* result;
  yield `,"jsonrpc":"2.0","id":${formatJsonLine(id)}}`;
}

function isObject(document: Document): document is ReadonlyMap<string, Document> {
  return document instanceof Map;
}

/** Returns a string that is equal for repeats of a request. A polled method has no nested parameters. */
function identifyPoll(params: Document = null): string {
  const members = isObject(params) ? [...params] : [];
  return JSON.stringify(
    members.map(([name, value]) => [name, typeof value === "object" ? null : String(value)]).sort(),
  );
}

function misplacedKeyError(): RpcError {
  return new RpcError(
    "InvalidRequest",
    "an idempotency key is not supported in a header, in the URL or outside params: send it as params.idempotency_key of a payment method, such as build_and_submit_transaction",
  );
}

/**
 * Converts a method's document parsing error to an invalid request error, because the caller supplied the malformed
 * document.
 */
function asInvalidRequest(error: unknown): unknown {
  return error instanceof DocumentError ? new RpcError("InvalidRequest", error.message) : error;
}

/** Returns the request's ID unchanged, so that the response can echo it. */
function idOf(id: Document | undefined): Json {
  if (id === undefined || id === null) return null;
  if (typeof id === "string" || typeof id === "number" || typeof id === "bigint") return id;
  throw new RpcError("InvalidRequest", "the request's id must be a string or an integer");
}
