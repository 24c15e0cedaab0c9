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
    tag: "Invoices",
    summary: "Creates an invoice, or returns the one that has this idempotency key.",
    description:
      "The service first searches the invoice's address for earlier payments, so the call can take a second, or longer under load.\n\n" +
      "To recover an invoice that the service has lost, send the stored invoice as the body. It returns with the same id and address. A recovery also restores the original expiry if a retry has recreated the invoice with a later one.",
    errors: {
      InvalidArgument:
        "The service could miss a payment to the invoice, or could not spend it. For example, the account starts after `first_block_index`, requires a spend subaddress, or is view-only and has Fog.",
      AccountNotFound: "The service has no account with this id.",
      InvoiceConflict: "An invoice with this idempotency key has other terms.",
      AccountFull:
        "Over Fog, the account cannot track another subaddress, and no invoice can be dropped yet. This also happens after a restart, until the service is ready.",
    },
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
    tag: "Invoices",
    summary: "Returns the invoice that has `id`, or else a page of invoices, latest expiry first.",
    description:
      "To list invoices, pass each page's `cursor` as `after` until it is null, even if a page is short or empty.",
    errors: {
      InvoiceNotFound: "The service has no invoice with this id. After a restore, recreate the invoice.",
    },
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
    tag: "Invoices",
    summary: "Cancels an invoice that has not been paid in full. Later payments are still recorded.",
    description: "The call sets `cancelled_at`, and the checkout page stops requesting a payment.",
    errors: {
      InvoiceNotFound: "The service has no invoice with this id. After a restore, recreate the invoice.",
      InvoiceConflict: "The invoice has received its full amount.",
    },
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
    tag: "Invoices",
    summary: "Searches for the payments to an invoice that is no longer watched.",
    description:
      "The service searches once. An unpaid invoice is `unknown` until the search has finished, and any payments follow as events.",
    errors: {
      InvoiceNotFound: "The service has no invoice with this id. After a restore, recreate the invoice.",
      AccountFull:
        "Over Fog, the account cannot track another subaddress, and no invoice can be dropped yet. This also happens after a restart, until the service is ready.",
    },
    scope: "build",
    narrowScope: "invoices",
    request: invoiceId,
    response: plain(oneInvoice),
    handle: async ({ id }, { invoices }) => toResponse(await invoices.recheck(id), invoices),
  }),
  defineFeed({
    path: "/invoices/events",
    operationId: "listInvoiceEvents",
    tag: "Invoices",
    summary: "Lists the changes to invoices after a cursor.",
    description:
      "An event reports each deposit to an invoice, and each expiry of an unpaid one. An expiry can be repeated with the same `id`. Each account's expiries are in order. A reader passes up to 32 accounts that are scanning old blocks, and receives their expiries later. Its cursor grows by up to 48 characters for each of them.",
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
