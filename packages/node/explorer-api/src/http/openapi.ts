import { VERSION } from "@mobilecoin-ts/service";
import { z } from "zod";
import { type JsonSchema, listComponents, referToComponent } from "./json-schemas.ts";
import { EVENT_PARAMETERS, EVENTS_PATH } from "./live-blocks.ts";
import type { Parameters } from "./parameters.ts";
import * as responses from "./response-schemas.ts";
import { ROUTES, type Route, TAGS } from "./routes.ts";

/** The path prefix of all routes. */
export const API_ROOT = "/api/v1";

const COMPONENTS = listComponents();

const ERRORS = {
  default: {
    description: "An error",
    content: { "application/json": { schema: referToComponent(responses.error) } },
  },
};

/** Returns the API's OpenAPI 3.1 document. */
export function openApiDocument(): JsonSchema {
  const paths = ROUTES.map((route) => [route.path, { get: operationOf(route) }] as const);
  return {
    openapi: "3.1.0",
    info: {
      title: "MobileCoin explorer",
      version: VERSION,
      description:
        "The public data of a chain. Numbers that may exceed 2^53 are decimal strings, bytes are hex, times are Unix " +
        "seconds, and null means unknown. The amounts, senders and recipients of payments are hidden, even from this " +
        "server. Later versions may add members to responses.",
    },
    servers: [{ url: API_ROOT }],
    tags: TAGS.map((name) => ({ name })),
    paths: Object.fromEntries([...paths, [EVENTS_PATH, { get: eventsOperation() }]]),
    components: { schemas: COMPONENTS },
  };
}

function operationOf({ path, tag, summary, parameters, schema }: Route): JsonSchema {
  const content =
    schema === undefined
      ? { "application/x-protobuf": { schema: { type: "string", format: "binary" } } }
      : { "application/json": { schema: referToComponent(schema) } };
  return {
    tags: [tag],
    summary,
    parameters: parametersOf(parameters, path),
    responses: { "200": { description: "Success", content }, ...ERRORS },
  };
}

function eventsOperation(): JsonSchema {
  return {
    tags: ["Blocks"],
    summary:
      "Streams new blocks as server-sent events. Each `block` event has a BlockSummary as its data and the block index as its id",
    parameters: parametersOf(EVENT_PARAMETERS, EVENTS_PATH),
    responses: {
      "200": { description: "Events", content: { "text/event-stream": { schema: { type: "string" } } } },
      ...ERRORS,
    },
  };
}

function parametersOf(parameters: Parameters, path: string): JsonSchema[] {
  return Object.entries(parameters).map(([name, parameter]) => {
    const { $schema, description, ...schema } = z.toJSONSchema(parameter, { io: "input" });
    return {
      name,
      in: path.includes(`{${name}}`) ? "path" : "query",
      description,
      required: !parameter.safeParse(undefined).success,
      schema,
    };
  });
}
