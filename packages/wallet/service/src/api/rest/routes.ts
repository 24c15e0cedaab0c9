import { sendJson } from "@mobilecoin-ts/service/http";
import { z } from "zod";
import { plain } from "../shared/values/results.ts";
import { FEED_ROUTES } from "./feeds/feed-routes.ts";
import { GUARD_ROUTES } from "./guard-routes.ts";
import { INVOICE_ROUTES } from "./invoices/invoice-routes.ts";
import { describeRoutes } from "./openapi.ts";
import { defineRoute, type Route } from "./route.ts";
import { STATEMENT_ROUTE } from "./statement-routes.ts";
import { WEBHOOK_ROUTES } from "./webhooks/webhook-routes.ts";

/** Every HTTP route that is served behind the guard, alongside the JSON-RPC API. */
export const ROUTES: readonly Route[] = [
  ...FEED_ROUTES,
  STATEMENT_ROUTE,
  ...INVOICE_ROUTES,
  ...GUARD_ROUTES,
  ...WEBHOOK_ROUTES,
  defineDocument("/openapi.json", "getOpenApi", "Wallet service"),
  {
    ...defineDocument(
      "/invoices/openapi.json",
      "getInvoiceOpenApi",
      "Wallet service invoices",
      INVOICE_ROUTES,
    ),
    narrowScope: "invoices",
  },
];

function defineDocument(
  path: Route["path"],
  operationId: string,
  title: string,
  routes?: readonly Route[],
): Route {
  return defineRoute({
    method: "GET",
    path,
    operationId,
    tag: "OpenAPI documents",
    summary: `Returns the OpenAPI document "${title}".`,
    scope: "read",
    request: z.object({}),
    response: plain(
      z.object({
        openapi: z.string().describe("The version of the OpenAPI specification that the document follows."),
      }),
    ),
    handle: async (_, { http }) =>
      sendJson(http, 200, `${JSON.stringify(describeRoutes(title, routes ?? ROUTES))}\n`),
  });
}
