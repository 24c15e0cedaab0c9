/** An invoice has no stored state. Its state is a function of its terms, its deposits and the time. */

import { encodePrintable } from "@mobilecoin-ts/account";
import type { Invoice } from "../../model/engine.ts";
import { measureFunding } from "../../model/funding.ts";
import { findEndTime } from "../../model/records/invoice-record.ts";

export const INVOICE_STATES = [
  "open",
  "partly_paid",
  "paid",
  "overpaid",
  "expired",
  "paid_late",
  "unknown",
] as const;

export type InvoiceState = (typeof INVOICE_STATES)[number];

export interface InvoiceStatus extends Invoice {
  readonly state: InvoiceState;
  /** The sum of the deposits in the invoice's token, including late ones. */
  readonly received: bigint;
}

/** Times in Unix seconds. */
export interface Times {
  readonly now: number;
  /** The time up to which the deposits are known. */
  readonly syncedAt: number;
}

/** Returns an invoice with its state. */
export function deriveStatus(invoice: Invoice, { now, syncedAt }: Times): InvoiceStatus {
  const { expiresAt, scanAgeMs = 0 } = invoice;
  const { funding, received } = measureFunding(invoice, invoice.deposits);
  const decide = (): InvoiceState => {
    if (funding !== "short") return funding;
    if (invoice.coverage !== "complete") return "unknown";
    // The invoice was retired while the clock was ahead.
    if (invoice.isUnwatched && now < findEndTime(invoice)) return "unknown";
    if (now >= expiresAt)
      return Math.min(syncedAt, now - scanAgeMs / 1000) >= expiresAt ? "expired" : "unknown";
    return received > 0n ? "partly_paid" : "open";
  };
  return { ...invoice, state: decide(), received };
}

/**
 * Returns the payment request code for an invoice, or for part of its amount. Payments are matched by subaddress, so the
 * payer's wallet need not write the request id. If it does, the ledger records the subaddress index for the recipient.
 */
export function encodeRequest(invoice: Invoice, value = invoice.amount.value): string {
  const { address, amount, reference, subaddressIndex } = invoice;
  const request = { address, value, tokenId: amount.tokenId, memo: reference, paymentId: subaddressIndex };
  return encodePrintable({ kind: "paymentRequest", request });
}
