import { fibonacciDelays, retry, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { chooseFetch } from "@mobilecoin-ts/runtime/internal";
import type { Methods, Routes } from "./api-types.ts";
import { type Fields, readArgument } from "./check-fields.ts";
import { ServiceClientError } from "./error.ts";
import { isMessage, parseObject, readError } from "./responses.ts";

/** The settings of `createServiceClient`. */
export interface ServiceClientOptions {
  /** The service's base URL, such as `http://localhost:9090`. */
  readonly url: string | URL;
  /** The secret to send as `X-API-KEY`. Omit it only if the service has no API keys. */
  readonly apiKey?: string | undefined;
  /** The time limit of each attempt, in milliseconds. Defaults to 60,000. */
  readonly timeoutMs?: number | undefined;
  /** The number of retries for a call that is safe to repeat. Defaults to 3. */
  readonly maxRetries?: number | undefined;
  /** A replacement for the global `fetch`. */
  readonly fetch?: ((url: URL, init: RequestInit) => Promise<Response>) | undefined;
}

/** The last argument of each method of the service's client. */
export interface RequestOptions {
  /** Stops waiting. The service may still carry out the request. */
  readonly signal?: AbortSignal | undefined;
}

export const REQUEST_OPTIONS = { signal: "signal" } satisfies Record<keyof RequestOptions, Fields[string]>;

const CLIENT_OPTIONS = {
  url: "any",
  apiKey: "string",
  timeoutMs: "number",
  maxRetries: "number",
  fetch: "function",
} satisfies Record<keyof ServiceClientOptions, Fields[string]>;

interface Retries {
  /** Whether sending the request twice has the same effect as sending it once. Defaults to true. */
  readonly isRepeatable?: boolean;
  /** Aborts the retries, but not the first attempt. */
  readonly stopped?: AbortSignal;
}

const RETRY_DELAYS = fibonacciDelays(500, 10_000);

/** Sends requests with a deadline, and retries those that are safe to repeat. */
export class Transport {
  readonly #options: ServiceClientOptions;
  readonly #base: URL;
  readonly #headers: Record<string, string> = { "content-type": "application/json" };

  constructor(given: ServiceClientOptions) {
    const options = readArgument(given, "the options", CLIENT_OPTIONS);
    const url = String(options.url).replace(/(\/wallet\/v2)?\/*$/, "/");
    // The errors of `fetch` would quote a password or an invalid key.
    if (!/^https?:\/\/[^/@]+\//i.test(url))
      throw new TypeError(
        "expected url to be an HTTP or HTTPS URL without a login, such as http://localhost:9090",
      );
    const apiKey = options.apiKey?.trim() ?? "";
    if (/[^ -~]/.test(apiKey)) throw new TypeError("expected apiKey to be one line of ASCII text");
    if (apiKey !== "") this.#headers["x-api-key"] = apiKey;
    this.#base = new URL(url);
    this.#options = options;
  }

  /** Calls a JSON-RPC method, and returns its result, which must have `field`. */
  method<Name extends keyof Methods>(
    method: Name,
    params: Methods[Name]["params"],
    field: keyof Methods[Name]["result"] & string,
    options?: RequestOptions,
    retries?: Retries,
  ): Promise<Methods[Name]["result"]> {
    return this.#send(
      "POST /wallet/v2",
      { jsonrpc: "2.0", id: "1", method, params },
      options,
      async (response) => {
        const body = parseObject(await response.text());
        if (isMessage<Methods[Name]["result"]>(body.result, field)) return body.result;
        throw readError(response, body);
      },
      retries,
    );
  }

  /** Calls a route, and returns its response, which must have `field`. */
  route<Name extends keyof Routes, Field extends string>(
    route: Name,
    params: Routes[Name]["params"],
    field: Field,
    options?: RequestOptions,
    retries?: Retries,
  ): Promise<Extract<Routes[Name]["result"], Record<Field, unknown>>> {
    return this.#send(
      route,
      params,
      options,
      async (response) => {
        const body = parseObject(await response.text());
        if (response.ok && isMessage<Extract<Routes[Name]["result"], Record<Field, unknown>>>(body, field))
          return body;
        throw readError(response, body);
      },
      retries,
    );
  }

  /** Calls a route that returns CSV. The time limit ends when the download starts. */
  download<Name extends keyof Routes>(
    route: Name,
    params: Routes[Name]["params"],
    options: RequestOptions = {},
  ): Promise<ReadableStream<Uint8Array>> {
    return this.#send(route, params, options, async (response) => {
      const { ok, body, headers } = response;
      if (ok && body !== null && headers.get("content-type")?.startsWith("text/csv")) return body;
      throw readError(response, parseObject(await response.text()));
    });
  }

  async #send<T>(
    route: string,
    params: object,
    options: RequestOptions = {},
    read: (response: Response) => Promise<T>,
    { isRepeatable = true, stopped }: Retries = {},
  ): Promise<T> {
    const { signal } = readArgument(options, "the request options", REQUEST_OPTIONS);
    const { timeoutMs = 60_000, maxRetries = 3 } = this.#options;
    const fetch = chooseFetch(this.#options.fetch);
    const [url, init] = this.#encode(route, params);
    let hasLostRequest = false;
    const attempt = async (count: number) => {
      // The service reports the effect of a cancellation on the first attempt.
      const ended = count > 1 && stopped ? AbortSignal.any([stopped, signal ?? stopped]) : signal;
      ended?.throwIfAborted();
      try {
        return await withTimeLimit(
          systemClock,
          timeoutMs,
          ended,
          `no response in ${timeoutMs} ms`,
          async (limited) => read(await fetch(url, { ...init, signal: limited })),
        );
      } catch (cause) {
        ended?.throwIfAborted();
        const error = cause instanceof ServiceClientError ? cause : this.#describeOutage(cause);
        hasLostRequest ||= error.code === "Unreachable" || error.code === "BadResponse";
        if (!hasLostRequest || error.outcome === "unknown") throw error;
        // The lost request can still reach the service, which cannot know that.
        const { code, message, data, retryable } = error;
        throw new ServiceClientError(code, message, { data: { ...data, outcome: "unknown" }, retryable });
      }
    };
    const policy = { delays: RETRY_DELAYS, maxAttempts: isRepeatable ? 1 + maxRetries : 1 };
    return retry(attempt, policy, { isRetryable, ...(signal && { signal }) });
  }

  #encode(route: string, params: object): [URL, RequestInit] {
    const [method = "", path] = route.split(" ");
    const url = new URL(`.${path}`, this.#base);
    // A redirect would pass the API key on to another server.
    const init = { method, headers: this.#headers, redirect: "manual" } as const;
    if (method === "POST") return [url, { ...init, body: JSON.stringify(params, formatInteger) }];
    for (const [name, value] of Object.entries(params))
      if (value !== undefined && value !== null)
        url.searchParams.set(name, String(formatInteger(name, value)));
    return [url, init];
  }

  #describeOutage(cause: unknown): ServiceClientError {
    const message = `the wallet service at ${this.#base.origin} did not respond: check that it is running and reachable`;
    return new ServiceClientError("Unreachable", message, { cause, retryable: true });
  }
}

function isRetryable(error: unknown): boolean {
  // An approval needs a person, and takes longer than the retries.
  return error instanceof ServiceClientError && error.retryable && error.code !== "ApprovalNeeded";
}

/** Converts an integer to the decimal string that the service expects. Other values are returned unchanged. */
function formatInteger(_name: string, value: unknown): unknown {
  return typeof value === "number" || typeof value === "bigint" ? String(value) : value;
}
