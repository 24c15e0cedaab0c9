/** The JSON forms of invoices. The OpenAPI document is derived from these schemas. */

import { bytesToHex } from "@mobilecoin-ts/crypto";
import { u64String } from "@mobilecoin-ts/service/http";
import { formatMobUri } from "@mobilecoin-ts/wire";
import { z } from "zod";
import { isLate } from "../../../engine/indexing/funding.ts";
import { LIST_CURSOR } from "../../../engine/indexing/invoice-index.ts";
import { encodeRequest, INVOICE_STATES, type InvoiceStatus } from "../../../engine/invoices/invoice-state.ts";
import { printableAddress } from "../../../model/shapes.ts";
import { invoiceJson } from "../../shared/feed-items.ts";
import { toAmountJson } from "../../shared/values/amount-json.ts";
import { text, webUrl } from "../../shared/values/text.ts";
import { pageLimit } from "../parameters.ts";

/** The latest expiry, in the year 2106. The limit also rejects a time in milliseconds. */
const MAX_EXPIRY = 2n ** 32n - 1n;

/** The longest relative expiry, one year. The limit also rejects an absolute time. */
const MAX_LIFETIME = 366n * 24n * 60n * 60n;

const time = u64String
  .refine((value) => value <= MAX_EXPIRY, "must be a time in Unix seconds, not milliseconds")
  .transform(Number);

export const invoiceRequest = z.strictObject({
  account_id: z.string(),
  idempotency_key: text(200)
    .refine((key) => key.trim() !== "", "must not be blank")
    .describe("A value that is unique to this invoice within its account."),
  amount: z.strictObject({
    value: u64String.refine((value) => value > 0n, "must be above 0"),
    token_id: u64String,
  }),
  expires_in: u64String
    .refine((seconds) => seconds > 0n && seconds <= MAX_LIFETIME, `must be from 1 to ${MAX_LIFETIME} seconds`)
    .transform(Number)
    .optional()
    .describe("The number of seconds from the first request until a payment is late."),
  expires_at: time
    .optional()
    .describe("The time from which a payment is late, in Unix seconds. Use it instead of `expires_in`."),
  return_url: webUrl.nullish().describe("The shop's page that the checkout page links to."),
  cancelled_at: time
    .nullish()
    .describe("Restores a cancellation during a recovery, even if the invoice was paid afterwards."),
  reference: text(200).default("").describe("The text that the payer sees."),
  first_block_index: u64String
    .optional()
    .describe(
      "The first block that can contain a payment to this invoice. Required if the account was imported with a first block above 0.",
    ),
});

export const invoiceId = z.strictObject({ id: z.string() });

export const invoiceListQuery = z.object({
  state: z.enum(INVOICE_STATES).optional(),
  expires_from: time.optional().describe("The earliest expiry to include, in Unix seconds."),
  expires_before: time.optional().describe("The earliest expiry to exclude, in Unix seconds."),
  after: z.string().regex(LIST_CURSOR, "must be the `cursor` of the previous page").optional(),
  limit: pageLimit.refine((limit) => limit > 0, "must be above 0"),
});

export const invoicePageJson = z.object({
  invoices: z.array(invoiceJson),
  cursor: z.string().nullable().describe("The `after` value for the next page, or null after the last page."),
});

export const invoiceEventJson = z
  .object({
    id: z.string().describe("The id by which receivers detect duplicates."),
    cursor: z.string(),
    cause: z.enum(["deposit", "expiry"]),
    invoice: invoiceJson.describe("The invoice at the time of delivery."),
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
