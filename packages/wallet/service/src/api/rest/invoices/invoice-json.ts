/** The JSON forms of invoices. The OpenAPI document is derived from these schemas. */

import { bytesToHex } from "@mobilecoin-ts/crypto";
import { u64String } from "@mobilecoin-ts/service/http";
import { formatMobUri } from "@mobilecoin-ts/wire";
import { z } from "zod";
import { encodeRequest, INVOICE_STATES, type InvoiceStatus } from "../../../engine/invoices/invoice-state.ts";
import { isLate } from "../../../model/funding.ts";
import { MAX_EXPIRY } from "../../../model/records/invoice-record.ts";
import { printableAddress } from "../../../model/shapes.ts";
import { LIST_CURSOR } from "../../../storage/invoice-index.ts";
import { invoiceJson } from "../../shared/feed-items.ts";
import { toAmountJson } from "../../shared/values/amount-json.ts";
import * as about from "../../shared/values/descriptions.ts";
import { text, webUrl } from "../../shared/values/text.ts";
import { pageLimit } from "../parameters.ts";

/** The longest relative expiry, one year. The limit also rejects an absolute time. */
const MAX_LIFETIME = 366n * 24n * 60n * 60n;

const time = u64String
  .refine((value) => value <= MAX_EXPIRY, "must be a time in Unix seconds, not milliseconds")
  .transform(Number);

export const invoiceRequest = z.strictObject({
  account_id: z.string().describe(about.receivingAccountId),
  idempotency_key: text(200)
    .refine((key) => key.trim() !== "", "must not be blank")
    .describe(
      "A value of at most 200 characters that is unique to this invoice within its account, such as your order's id. Repeating it with other terms fails with `InvoiceConflict`.",
    ),
  amount: z
    .strictObject({
      value: u64String.refine((value) => value > 0n, "must be above 0").describe(about.value),
      token_id: u64String.describe(about.tokenId),
    })
    .describe("The amount to request, which must be above 0."),
  expires_in: u64String
    .refine((seconds) => seconds > 0n && seconds <= MAX_LIFETIME, `must be from 1 to ${MAX_LIFETIME} seconds`)
    .transform(Number)
    .optional()
    .describe(
      "The number of seconds from the first request until a payment is late, at most 366 days. Specify exactly one of `expires_in` and `expires_at`.",
    ),
  expires_at: time
    .optional()
    .describe("The time from which a payment is late, in Unix seconds. Use it instead of `expires_in`."),
  return_url: webUrl
    .nullish()
    .describe("An `http` or `https` page of your shop, to which the checkout page links. Default: no link."),
  cancelled_at: time
    .nullish()
    .describe(
      "The `cancelled_at` of an earlier response, in Unix seconds. It restores the cancellation during a recovery, even if the invoice was paid afterwards.",
    ),
  reference: text(200)
    .default("")
    .describe("The text that the payer sees, of at most 200 characters. Default: empty."),
  first_block_index: u64String
    .optional()
    .describe(
      "The first block that can contain a payment to this invoice. Required if the account was imported with a first block above 0.",
    ),
});

export const invoiceId = z.strictObject({
  id: z.string().describe("The `id` that was returned when the invoice was created."),
});

export const invoiceListQuery = z.object({
  state: z
    .enum(INVOICE_STATES)
    .optional()
    .describe("Selects the invoices that currently have this `state`. Default: all states."),
  expires_from: time.optional().describe("The earliest expiry to include, in Unix seconds."),
  expires_before: time.optional().describe("The earliest expiry to exclude, in Unix seconds."),
  after: z
    .string()
    .regex(LIST_CURSOR, "must be the `cursor` of the previous page")
    .optional()
    .describe("The `cursor` of the previous page. By default, the list starts at the latest expiry."),
  limit: pageLimit.refine((limit) => limit > 0, "must be above 0").describe(about.pageLimit),
});

export const invoicePageJson = z.object({
  invoices: z.array(invoiceJson).describe("One page of invoices, latest expiry first."),
  cursor: z.string().nullable().describe("The `after` value for the next page, or null after the last page."),
});

export const invoiceEventJson = z
  .object({
    id: z
      .string()
      .describe(
        "The id by which receivers detect duplicates. A recreated invoice repeats its expiry event with the same id.",
      ),
    cursor: z.string().describe(about.eventCursor),
    cause: z
      .enum(["deposit", "expiry"])
      .describe(
        "`deposit` for each payment to the invoice, or `expiry` if it expired unpaid. Read `invoice.state` to learn whether it is paid.",
      ),
    invoice: invoiceJson.describe("The invoice at the time of delivery, which can be later than the event."),
  })
  .meta({ title: "InvoiceEvent" });

/** Returns the JSON form of an invoice. As in deposits, 64-bit integers are strings. */
export function formatInvoice(
  invoice: InvoiceStatus,
  checkoutUrl: string | undefined,
): z.output<typeof invoiceJson> {
  const { tokenId } = invoice.amount;
  const code = encodeRequest(invoice);
  return {
    id: invoice.id,
    state: invoice.state,
    account_id: invoice.accountId,
    idempotency_key: invoice.idempotencyKey,
    reference: invoice.reference,
    amount: toAmountJson(invoice.amount),
    received: toAmountJson({ value: invoice.received, tokenId }),
    expires_at: String(invoice.expiresAt),
    cancelled_at: invoice.cancelledAt?.toString() ?? null,
    first_block_index: String(invoice.firstBlockIndex),
    is_watched: invoice.coverage !== "untracked" && !invoice.isUnwatched,
    checkout_url: checkoutUrl === undefined ? null : `${checkoutUrl}/${invoice.id}`,
    return_url: invoice.returnUrl ?? null,
    subaddress_index: String(invoice.subaddressIndex),
    address: printableAddress(invoice.address),
    payment_request: code,
    link: formatMobUri(code),
    deposits: invoice.deposits.map((deposit) => ({
      public_key: bytesToHex(deposit.publicKey),
      amount: toAmountJson(deposit.amount),
      block_index: String(deposit.blockIndex),
      received_at: deposit.receivedAt === undefined ? null : String(deposit.receivedAt),
      is_counted: deposit.amount.tokenId === tokenId,
      is_late: isLate(deposit, invoice),
    })),
  };
}
