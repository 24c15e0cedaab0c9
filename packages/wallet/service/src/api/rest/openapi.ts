import { VERSION } from "@mobilecoin-ts/service";
import { z } from "zod";
import { describeParameter, jsonSchemaOf } from "../shared/values/json-schema.ts";
import { findStatus } from "./page-error.ts";
import type { Route } from "./route.ts";
import { GENERAL_TAGS, INTRODUCTION, TAGS } from "./tags.ts";

const errorJson = z
  .object({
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
  })
  .meta({ title: "Error" });

/** Returns the OpenAPI document of routes, and of the webhooks that deliver their feeds. */
export function describeRoutes(title: string, routes: readonly Route[]): object {
  const paths: Record<string, object> = {};
  const webhooks: Record<string, object> = {};
  for (const route of routes) {
    const { path, method, tag, feed } = route;
    paths[path] = { ...paths[path], [method.toLowerCase()]: describeRoute(route) };
    if (feed === undefined) continue;
    const responses = { "2XX": { description: "The receiver has stored the event." } };
    webhooks[feed.topic] = {
      post: { tags: [tag], summary: feed.summary, ...describeBody(feed.event), responses },
    };
  }
  const components = { securitySchemes: { apiKey: { type: "apiKey", in: "header", name: "X-API-KEY" } } };
  const info = { title, version: VERSION, description: INTRODUCTION };
  return { openapi: "3.1.0", info, tags: describeTags(routes), components, paths, webhooks };
}

function describeTags(routes: readonly Route[]) {
  return Object.entries(TAGS)
    .filter(([name]) => GENERAL_TAGS.includes(name) || routes.some(({ tag }) => tag === name))
    .map(([name, description]) => ({ name, description }));
}

function describeRoute(route: Route) {
  const { method, operationId, tag, summary, scope, request, response, alternativeType } = route;
  const other = alternativeType && { [alternativeType]: { schema: { type: "string" } } };
  return {
    operationId,
    tags: [tag],
    summary,
    description: describeDetails(route),
    ...(method === "GET" ? { parameters: describeQuery(request) } : describeBody(request.strict())),
    security: [{ apiKey: [scope] }],
    responses: {
      200: { description: "The request succeeded.", content: { ...describeJson(response.schema), ...other } },
      ...describeErrors(route),
      default: { description: "The request failed.", content: describeJson(errorJson) },
    },
  };
}

function describeDetails({
  scope,
  narrowScope,
  needsUnrestrictedKey,
  description,
}: Route): string | undefined {
  const paragraphs = [
    narrowScope && `The scope \`${narrowScope}\` is accepted instead of \`${scope}\`.`,
    needsUnrestrictedKey && "A restricted API key cannot call this route.",
    description,
  ];
  return paragraphs.filter(Boolean).join("\n\n") || undefined;
}

/** Returns a response for each status of a route's own errors. */
function describeErrors({ errors = {} }: Route) {
  const byStatus = Map.groupBy(Object.entries(errors), ([code]) => findStatus(code));
  return Object.fromEntries(
    Array.from(byStatus, ([status, causes]) => {
      const description = causes.map(([code, cause]) => `\`${code}\`: ${cause}`).join("\n\n");
      return [status, { description, content: describeJson(errorJson) }];
    }),
  );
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
