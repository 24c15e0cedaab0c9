import { VERSION } from "@mobilecoin-ts/service";
import { z } from "zod";
import { describeBody, describeRoute } from "../pages/describe-route.ts";
import { invoiceEventJson, invoiceJson, invoiceRequest } from "./invoice-json.ts";

/** Returns the OpenAPI document of the invoice routes and their webhook. */
export function describeInvoiceApi() {
  const invoice = z.object({ invoice: invoiceJson });
  const events = z.object({ invoice_events: z.array(invoiceEventJson), cursor: z.string().nullable() });
  return {
    openapi: "3.1.0",
    info: { title: "Wallet service invoices", version: VERSION },
    components: { securitySchemes: { apiKey: { type: "apiKey", in: "header", name: "X-API-KEY" } } },
    paths: {
      "/invoices": {
        post: {
          operationId: "createInvoice",
          summary: "Creates an invoice, or returns the one that has this idempotency key.",
          requestBody: { required: true, content: describeBody(invoiceRequest) },
          ...describeRoute("POST /invoices", invoice),
        },
        get: {
          operationId: "getInvoice",
          summary: "Returns an invoice with its current state.",
          parameters: [{ ...describeQuery("id", "string"), required: true }],
          ...describeRoute("GET /invoices", invoice),
        },
      },
      "/invoices/events": {
        get: {
          operationId: "listInvoiceEvents",
          summary: "Lists the changes to invoices after a cursor.",
          parameters: [
            describeQuery("after", "string"),
            describeQuery("limit", "integer"),
            describeQuery("redeliver", "boolean"),
          ],
          ...describeRoute("GET /invoices/events", events),
        },
      },
    },
    webhooks: {
      invoices: {
        post: {
          summary: "Reports that an invoice has received a deposit or has expired.",
          requestBody: { required: true, content: describeBody(invoiceEventJson) },
          responses: { "2XX": { description: "The receiver has stored the event." } },
        },
      },
    },
  };
}

function describeQuery(name: string, type: string) {
  return { name, in: "query", schema: { type } };
}
