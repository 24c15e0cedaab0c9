/** A route is declared once. Routing, access control, parameter checks and OpenAPI are derived from the declaration. */
import { type HttpContext, RESPONSE_SENT, sendJson } from "@mobilecoin-ts/service/http";
import type { z } from "zod";
import type { Invoices } from "../../engine/invoices/invoices.ts";
import type { ApiKey, Scope } from "../../guard/api-key.ts";
import type { Guard, GuardedCall } from "../../guard/guard.ts";
import type { WalletEngine } from "../../model/engine.ts";
import { formatJsonLine } from "../shared/values/json.ts";
import type { Result } from "../shared/values/results.ts";
import type { WholeObject } from "../shared/whole-objects.ts";
import type { FeedSource } from "./feeds/feed-source.ts";
import type { ROUTE_ERRORS } from "./page-error.ts";
import { createParameterReader } from "./parameters.ts";
import type { Tag } from "./tags.ts";
import type { Topic } from "./webhooks/webhook.ts";
import type { Webhooks } from "./webhooks/webhooks.ts";

export interface RouteServices {
  /** The engine's reads. To pay, a handler needs `guard.admit`, which enforces the key's limits. */
  readonly engine: Pick<WalletEngine, "reads" | "statement">;
  readonly guard: Guard;
  readonly invoices: Invoices;
  readonly webhooks: Webhooks;
  readonly sources: Readonly<Record<Topic, FeedSource>>;
  /** Ends all streams. Otherwise, the HTTP server would wait for them when it closes. */
  readonly closing: AbortSignal;
}

/** The context of a request whose caller has access to the route. */
export interface RouteContext extends RouteServices {
  readonly key: ApiKey;
  readonly call: GuardedCall;
  readonly http: HttpContext;
}

interface Declaration<Request extends z.ZodObject, T> {
  readonly method: "GET" | "POST";
  readonly path: `/${string}`;
  readonly operationId: string;
  /** The section of the OpenAPI document that lists the route. */
  readonly tag: Tag;
  readonly summary: string;
  /** The details that follow the summary, in Markdown. */
  readonly description?: string;
  /** The causes of the route's own errors, by code. Errors that any route can return are not listed. */
  readonly errors?: { readonly [Code in keyof typeof ROUTE_ERRORS]?: string };
  readonly scope: Scope;
  /** A scope that is accepted instead of `scope`. It allows only the routes that name it. */
  readonly narrowScope?: "invoices";
  /** Whether keys with payout rules are forbidden, because the route could be used to avoid those rules. */
  readonly needsUnrestrictedKey?: boolean;
  /** The query of a GET, or the body of a POST. Any other name is rejected. */
  readonly request: Request;
  readonly response: Result<T>;
  /** The objects that a caller may send whole in a POST. Their fields are ignored, unless `request` has them. */
  readonly accepts?: readonly WholeObject[];
  /** The media type that the route can send instead of JSON. */
  readonly alternativeType?: string;
  /** The feed that is also delivered over a WebSocket at this path, and to webhooks. */
  readonly feed?: { readonly topic: Topic; readonly event: z.ZodType; readonly summary: string };
}

export interface Route extends Declaration<z.ZodObject, never> {
  /** The name in errors and in the audit log, such as `GET /deposits`. */
  readonly name: string;
  respond(context: RouteContext): Promise<Response>;
}

/** Declares a route. Its handler returns the value that `response` serializes, or `RESPONSE_SENT` if it has responded. */
export function defineRoute<Request extends z.ZodObject, T extends object>(
  declaration: Declaration<Request, T> & {
    handle(request: z.output<Request>, context: RouteContext): Promise<NoInfer<T> | Response>;
  },
): Route {
  const { handle, ...route } = { ...declaration, name: `${declaration.method} ${declaration.path}` };
  const readParameters = createParameterReader(route, route.request);
  return {
    ...route,
    async respond(context) {
      const result = await handle(await readParameters(context.http.env.incoming), context);
      if (isSent(result)) return result;
      return sendJson(context.http, 200, `${formatJsonLine(route.response.write(result))}\n`);
    },
  };
}

function isSent(result: object): result is Response {
  return result === RESPONSE_SENT;
}
