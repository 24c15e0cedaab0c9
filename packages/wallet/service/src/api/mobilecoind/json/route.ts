import type { CallOptions, Client } from "@connectrpc/connect";
import type { PaymentOutcome } from "@mobilecoin-ts/sdk";
import { u64String, validate } from "@mobilecoin-ts/service/http";
import type { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { z } from "zod";
import { hex } from "../../shared/proposals/message-shape.ts";
import type { Json } from "../../shared/values/json.ts";

export type MobilecoindClient = Client<typeof MobilecoindAPI>;

/**
 * The values of a path's `:name` segments. Each accessor throws HttpError `InvalidField` if the value is not in the
 * expected format.
 */
export class PathValues {
  readonly #values: Readonly<Record<string, string>>;

  constructor(values: Readonly<Record<string, string>>) {
    this.#values = values;
  }

  text(name: string): string {
    return this.#read(z.string(), name);
  }

  bytes(name: string): Uint8Array {
    return this.#read(hex, name);
  }

  integer(name: string): bigint {
    return this.#read(u64String, name);
  }

  #read<T>(schema: z.ZodType<T>, name: string): T {
    return validate(schema, this.#values[name], `the ${name} in the path`);
  }
}

/** A route of the gateway, which calls mobilecoind's API and needs the scope of that call. */
export interface Route {
  readonly method: "GET" | "POST" | "DELETE";
  readonly path: string;
  readonly body?: z.ZodType;
  /** Set if the route sends a payment. It is the outcome that an invalid request reports. */
  readonly outcome?: PaymentOutcome | undefined;
  /**
   * Handles a request and returns the JSON response.
   *
   * @param options The options for a call that builds and sends a payment, which must end if the client disconnects.
   * @throws HttpError `InvalidField` for an invalid path or body; ConnectError if the call fails
   */
  readonly answer: (
    client: MobilecoindClient,
    values: PathValues,
    body: unknown,
    options: CallOptions,
  ) => Promise<Json>;
}

/** Defines a route that takes no body. */
export function plain<Result>(
  method: Route["method"],
  path: string,
  result: z.ZodType<Result>,
  call: (client: MobilecoindClient, values: PathValues) => Promise<NoInfer<Result> | undefined>,
): Route {
  return { method, path, answer: async (client, values) => encode(result, await call(client, values)) };
}

/** Defines a route that takes a JSON body. */
export function posted<Body, Result>(
  path: string,
  body: z.ZodType<Body>,
  result: z.ZodType<Result>,
  call: (
    client: MobilecoindClient,
    body: Body,
    values: PathValues,
    options: CallOptions,
  ) => Promise<NoInfer<Result> | undefined>,
  outcome?: PaymentOutcome,
): Route {
  return {
    method: "POST",
    path,
    body,
    outcome,
    answer: async (client, values, json, options) =>
      encode(result, await call(client, validate(body, json), values, options)),
  };
}

/**
 * Encodes a result as JSON. Every message codec produces a JSON value, and encodes a missing message as an empty one.
 */
function encode(schema: z.ZodType, result: unknown): Json {
  return schema.encode(result) as Json;
}
