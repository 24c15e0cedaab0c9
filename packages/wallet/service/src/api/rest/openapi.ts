import { VERSION } from "@mobilecoin-ts/service";
import { z } from "zod";
import { describeParameter, jsonSchemaOf } from "../shared/values/json-schema.ts";
import { ROUTE_ERRORS } from "./page-error.ts";
import type { Route } from "./route.ts";

const errorJson = z.object({
  error: z
    .object({
      code: z.string().describe("A stable name for programs to compare, such as `InvoiceNotFound`."),
      message: z.string().describe("An explanation for people. Its wording can change."),
      retryable: z.boolean().describe("Whether the same request may succeed later."),
      recovery: z
        .enum(["wait", "redeliver"])
        .optional()
        .describe(
          "Present for `UnknownCursor`. `wait`: retry with the same cursor. `redeliver`: restore the missing data, or pass `redeliver=true`.",
        ),
      account_id: z
        .string()
        .optional()
        .describe("The account whose scan a cursor is waiting for, if there is one."),
    })
    .describe("The reason why the request failed."),
});

/** Returns the OpenAPI document of routes, and of the webhooks that deliver their feeds. */
export function describeRoutes(title: string, routes: readonly Route[]): object {
  const paths: Record<string, object> = {};
  const webhooks: Record<string, object> = {};
  for (const route of routes) {
    const { path, method, feed } = route;
    paths[path] = { ...paths[path], [method.toLowerCase()]: describeRoute(route) };
    if (feed === undefined) continue;
    const responses = { "2XX": { description: "The receiver has stored the event." } };
    webhooks[feed.topic] = { post: { summary: feed.summary, ...describeBody(feed.event), responses } };
  }
  const components = { securitySchemes: { apiKey: { type: "apiKey", in: "header", name: "X-API-KEY" } } };
  const info = { title, version: VERSION, description: describeErrors() };
  return { openapi: "3.1.0", info, components, paths, webhooks };
}

function describeErrors(): string {
  const items = Object.entries(ROUTE_ERRORS).map(([code, description]) => `- \`${code}\`: ${description}`);
  return [
    "An error's `code` is an SDK error code, such as `InsufficientFunds`, or one of these:",
    "",
    ...items,
  ].join("\n");
}

function describeRoute(route: Route) {
  const { method, operationId, summary, scope, narrowScope, request, response, alternativeType } = route;
  const other = alternativeType && { [alternativeType]: { schema: { type: "string" } } };
  return {
    operationId,
    summary,
    ...(narrowScope && { description: `The scope \`${narrowScope}\` is accepted instead of \`${scope}\`.` }),
    ...(method === "GET" ? { parameters: describeQuery(request) } : describeBody(request.strict())),
    security: [{ apiKey: [scope] }],
    responses: {
      200: { description: "The request succeeded.", content: { ...describeJson(response.schema), ...other } },
      default: { description: "The request failed.", content: describeJson(errorJson) },
    },
  };
}

function describeBody(schema: z.ZodType) {
  return { requestBody: { required: true, content: describeJson(schema) } };
}

function describeJson(schema: z.ZodType) {
  return { "application/json": { schema: jsonSchemaOf(schema) } };
}

function describeQuery({ shape }: z.ZodObject) {
  return Object.entries<z.ZodType>(shape).map(([name, schema]) => ({
    name,
    in: "query",
    required: !schema.safeParse(undefined).success,
    ...describeParameter(schema),
  }));
}
