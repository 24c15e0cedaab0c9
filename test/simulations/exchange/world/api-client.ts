import { type Client, ConnectError, createClient } from "@connectrpc/connect";
import type { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { z } from "zod";
import type { Endpoints, MortalService } from "./mortal-service.ts";
import type { UnreliableNetwork } from "./unreliable-network.ts";

/** The error for a failed API request. If the code is `NoResponse`, the request may or may not have taken effect. */
export class ApiError extends Error {
  readonly code: string;
  readonly retryable: boolean;
  /** The outcome that the error reports for the request's payment. It is unknown if the error reports none. */
  readonly outcome: z.output<typeof paymentOutcome>;

  constructor(code: string, message: string, retryable = false, outcome?: unknown) {
    super(`${code}: ${message}`);
    this.code = code;
    this.retryable = retryable;
    this.outcome = paymentOutcome.safeParse(outcome).data ?? "unknown";
  }
}

/** The schema for a 64-bit integer, which JSON may represent as a string or a number. */
export const u64 = z.union([z.string(), z.number()]).transform((value) => BigInt(value));
export const amount = z
  .object({ value: u64, token_id: u64 })
  .transform(({ value, token_id }) => ({ value, tokenId: token_id }));
export const anything = z.unknown();
export const paymentOutcome = z.enum(["paid", "unknown", "unpaid"]);

const errorFields = z.object({
  code: z.string(),
  details: z.string().optional(),
  message: z.string().optional(),
  retryable: z.boolean().optional(),
  facts: z.object({ outcome: z.string().optional() }).optional(),
});
const failure = z.object({
  error: z.union([z.object({ data: errorFields }).transform(({ data }) => data), errorFields]),
});

type Api = "v1" | "v2" | "http" | "grpc" | "gateway";

/** The simulation state that an API client needs. */
interface ClientContext {
  readonly service: MortalService;
  readonly network: UnreliableNetwork;
  readonly clock: VirtualClock;
  count(event: string): void;
}

/**
 * A client that calls the wallet service's APIs over loopback with one API key. Its methods throw `ApiError` on failure
 * and never retry.
 */
export class ApiClient {
  readonly #world: ClientContext;
  readonly #headers: Record<string, string>;

  constructor(world: ClientContext, apiKey: string) {
    this.#world = world;
    this.#headers = { "x-api-key": apiKey };
  }

  async rpc<T>(version: "v1" | "v2", method: string, params: object, result: z.ZodType<T>): Promise<T> {
    const path = version === "v1" ? "/wallet" : "/wallet/v2";
    const request = { jsonrpc: "2.0", id: 1, method, params };
    return (await this.#json(version, path, request, z.object({ result }))).result;
  }

  /** Calls an HTTP route outside the JSON-RPC API. Uses POST if there is a body. */
  http<T>(path: string, body: object | undefined, response: z.ZodType<T>): Promise<T> {
    return this.#json("http", path, body, response);
  }

  grpc<T>(
    call: (client: Client<typeof MobilecoindAPI>, options: { headers: HeadersInit }) => Promise<T>,
  ): Promise<T> {
    return this.#request("grpc", async ({ grpc }) => {
      try {
        return await call(createClient(MobilecoindAPI, grpc), { headers: this.#headers });
      } catch (error) {
        throw error instanceof ConnectError ? mobilecoindError(error.rawMessage, error.metadata) : error;
      }
    });
  }

  /** Calls mobilecoind's JSON gateway. Bodies are strings, because `JSON.parse` would round their 64-bit numbers. */
  gateway(path: string, body?: string): Promise<string> {
    return this.#request("gateway", async ({ gatewayUrl, signal }) => {
      const { text, headers } = await this.#fetch(gatewayUrl + path, body, signal);
      if (!text.startsWith("{")) throw mobilecoindError(text.replace(/^Failed: /, ""), headers);
      throwIfFailure(JSON.parse(text));
      return text;
    });
  }

  /** Sends another client's HTTP request, and returns the response even if it is an error. */
  forward(path: string, body: string | undefined): Promise<Response> {
    return this.#request("http", async ({ url, signal }) => {
      const { text, status, headers } = await this.#fetch(url + path, body, signal);
      return new Response(text, { status, headers });
    });
  }

  isReady(): Promise<boolean> {
    return this.#request(
      "http",
      async ({ url, signal }) => (await this.#fetch(`${url}/ready`, undefined, signal)).ok,
    );
  }

  #json<T>(api: Api, path: string, body: object | undefined, response: z.ZodType<T>): Promise<T> {
    return this.#request(api, async ({ url, signal }) => {
      const { text } = await this.#fetch(url + path, JSON.stringify(body, decimals), signal);
      const json: unknown = JSON.parse(text);
      throwIfFailure(json);
      return response.parse(json);
    });
  }

  async #fetch(url: string, body: string | undefined, signal: AbortSignal) {
    const headers = { ...this.#headers, "content-type": "application/json" };
    try {
      const response = await fetch(url, { headers, signal, ...(body && { method: "POST", body }) });
      return {
        ok: response.ok,
        status: response.status,
        headers: response.headers,
        text: await response.text(),
      };
    } catch (error) {
      throw noResponse(String(error));
    }
  }

  async #request<T>(api: Api, send: (endpoints: Endpoints) => Promise<T>): Promise<T> {
    const { service, network, clock } = this.#world;
    const { endpoints } = service;
    if (endpoints === undefined) throw noResponse("the service is down");
    this.#world.count(`${api}Requests`);
    clock.noteProgress();
    const [outcome] = await Promise.allSettled([send(endpoints)]);
    clock.noteProgress();
    if (endpoints.signal.aborted) throw noResponse("the service crashed");
    if (network.fails("apiResponseLost")) throw noResponse("the response was lost");
    if (outcome.status === "fulfilled") return outcome.value;
    throw outcome.reason;
  }
}

/**
 * Awaits a request and returns its result. If the request fails with an `ApiError`, returns that error instead of
 * throwing it.
 */
export async function attempt<T>(request: Promise<T>): Promise<T | ApiError> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof ApiError) return error;
    throw error;
  }
}

export function throwIfFailure(json: unknown): void {
  const error = failure.safeParse(json).data?.error;
  if (error !== undefined)
    throw new ApiError(
      error.code,
      error.details ?? error.message ?? "",
      error.retryable,
      error.facts?.outcome,
    );
}

export function mobilecoindError(message: string, headers: Headers): ApiError {
  return new ApiError(
    /^(\w+):/.exec(message)?.[1] ?? "Failed",
    message,
    false,
    headers.get("payment-outcome"),
  );
}

function noResponse(message: string): ApiError {
  return new ApiError("NoResponse", message, true);
}

function decimals(_name: string, value: unknown): unknown {
  return typeof value === "bigint" ? String(value) : value;
}
