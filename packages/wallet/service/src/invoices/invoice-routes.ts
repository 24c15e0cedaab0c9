import { z } from "zod";
import { bodyOf, type GuardedRoutes, queryOf } from "../pages/guarded-routes.ts";
import { formatInvoice, invoiceRequest } from "./invoice-json.ts";
import type { Invoices } from "./invoices.ts";
import { describeInvoiceApi } from "./openapi.ts";

const invoiceQuery = z.object({ id: z.string() });

/** Returns the routes that create and read invoices. */
export function invoiceRoutes(invoices: Invoices): GuardedRoutes {
  return {
    "POST /invoices": async (c) => {
      const body = await bodyOf(c, invoiceRequest);
      const invoice = await invoices.create({
        accountId: body.account_id,
        idempotencyKey: body.idempotency_key,
        amount: { value: body.amount.value, tokenId: body.amount.token_id },
        expiresAt: Number(body.expires_at),
        reference: body.reference,
        firstBlockIndex: body.first_block_index,
      });
      return JSON.stringify({ invoice: formatInvoice(invoice) });
    },
    "GET /invoices": async (c) => {
      const invoice = await invoices.get(queryOf(c.env.incoming, invoiceQuery).id);
      return JSON.stringify({ invoice: formatInvoice(invoice) });
    },
    "GET /invoices/openapi.json": () => JSON.stringify(describeInvoiceApi()),
  };
}
