import { z } from "zod";
import type { InvoiceStatus } from "../../../engine/invoices/invoice-state.ts";
import type { Invoices } from "../../../engine/invoices/invoices.ts";
import { WalletServiceError } from "../../../model/error.ts";
import { invoiceJson } from "../../shared/feed-items.ts";
import { plain } from "../../shared/values/results.ts";
import { WHOLE_INVOICE } from "../../shared/whole-objects.ts";
import { defineFeed } from "../feeds/feed-routes.ts";
import { readQuery, requireKnown } from "../parameters.ts";
import { defineRoute } from "../route.ts";
import {
  formatInvoice,
  invoiceEventJson,
  invoiceId,
  invoiceListQuery,
  invoicePageJson,
  invoiceRequest,
} from "./invoice-json.ts";

const oneInvoice = z.object({ invoice: invoiceJson.describe("The invoice in its current state.") });

export const INVOICE_ROUTES = [
  defineRoute({
    method: "POST",
    path: "/invoices",
    operationId: "createInvoice",
    summary: "Creates an invoice, or returns the one that has this idempotency key.",
    scope: "build",
    narrowScope: "invoices",
    request: invoiceRequest,
    accepts: [WHOLE_INVOICE],
    response: plain(oneInvoice),
    async handle(body, { invoices }) {
      const invoice = await invoices.create({
        accountId: body.account_id,
        idempotencyKey: body.idempotency_key,
        amount: { value: body.amount.value, tokenId: body.amount.token_id },
        expiresAt: findExpiry(body, invoices.now),
        expiresIn: body.expires_in,
        returnUrl: body.return_url ?? undefined,
        cancelledAt: body.cancelled_at ?? undefined,
        reference: body.reference,
        firstBlockIndex: body.first_block_index,
      });
      return toResponse(invoice, invoices);
    },
  }),
  defineRoute({
    method: "GET",
    path: "/invoices",
    operationId: "getInvoice",
    summary: "Returns the invoice that has `id`, or else a page of invoices, latest expiry first.",
    scope: "read",
    narrowScope: "invoices",
    request: z.object({
      id: z
        .string()
        .optional()
        .describe("Selects one invoice instead of a page. It cannot be combined with another parameter."),
      ...invoiceListQuery.shape,
    }),
    response: plain(z.union([oneInvoice, invoicePageJson])),
    async handle({ id, state, expires_from, expires_before, after, limit }, { invoices, http, call }) {
      if (id !== undefined) {
        requireKnown(`${call.method} with id`, ["id"], [...readQuery(http.env.incoming).keys()]);
        return toResponse(await invoices.get(id), invoices);
      }
      const filter = { state, expiresFrom: expires_from, expiresBefore: expires_before, after };
      const { invoices: found, cursor = null } = await invoices.list(filter, limit);
      return { invoices: found.map((one) => formatInvoice(one, invoices.checkoutUrl)), cursor };
    },
  }),
  defineRoute({
    method: "POST",
    path: "/invoices/cancel",
    operationId: "cancelInvoice",
    summary: "Cancels an invoice that has not been paid in full. Later payments are still recorded.",
    scope: "build",
    narrowScope: "invoices",
    request: invoiceId,
    response: plain(oneInvoice),
    handle: async ({ id }, { invoices }) => toResponse(await invoices.cancel(id), invoices),
  }),
  defineRoute({
    method: "POST",
    path: "/invoices/recheck",
    operationId: "recheckInvoice",
    summary: "Searches for the payments to an invoice that is no longer watched.",
    scope: "build",
    narrowScope: "invoices",
    request: invoiceId,
    response: plain(oneInvoice),
    handle: async ({ id }, { invoices }) => toResponse(await invoices.recheck(id), invoices),
  }),
  defineFeed({
    path: "/invoices/events",
    operationId: "listInvoiceEvents",
    summary: "Lists the changes to invoices after a cursor.",
    scope: "read",
    narrowScope: "invoices",
    member: "invoice_events",
    feed: { topic: "invoices", event: invoiceEventJson, summary: "Reports an invoice's deposit or expiry." },
  }),
];

function toResponse(invoice: InvoiceStatus, { checkoutUrl }: Invoices) {
  return { invoice: formatInvoice(invoice, checkoutUrl) };
}

function findExpiry({ expires_at, expires_in }: z.output<typeof invoiceRequest>, now: number): number {
  if (expires_in === undefined && expires_at !== undefined) return expires_at;
  if (expires_in !== undefined && expires_at === undefined) return now + expires_in;
  throw new WalletServiceError(
    "InvalidArgument",
    "expected exactly one of `expires_in` and `expires_at`: use `expires_in` for a new invoice, and the returned `expires_at` to recover one",
  );
}
