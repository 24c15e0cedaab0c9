/** The JSON forms of deposits, withdrawal events and invoices. The HTTP routes return them, and JSON-RPC methods accept them. */
import { z } from "zod";
import { INVOICE_STATES } from "../../engine/invoices/invoice-state.ts";
import { FAILURE_REASONS } from "../../model/failure-reasons.ts";
import { amount, amountJson } from "./values/amount-json.ts";
import * as about from "./values/descriptions.ts";
import { logTime } from "./values/log-times.ts";
import {
  decimal,
  decimalSchema,
  described,
  hex,
  hexSchema,
  named,
  nullable,
  text,
} from "./values/results.ts";

export const depositFields = {
  cursor: described(text, about.eventCursor),
  accountId: described(text, about.receivingAccountId),
  txoId: described(
    text,
    `${about.txoId} It differs between a service over Fog and one with a ledger, so identify a deposit by \`public_key\`.`,
  ),
  subaddressIndex: described(
    decimal,
    "The index of the receiving address. All accounts use the same indices, so also check `account_id`. A gift that is claimed to the change address has the index 18446744073709551614.",
  ),
  comment: described(text, "The `metadata` of the receiving address, or an empty string."),
  amount: described(
    amount,
    "The value received, in smallest units. An address can receive any token, so check `token_id` before you credit it.",
  ),
  blockIndex: described(decimal, about.outputBlockIndex),
  receivedAt: described(
    nullable(decimal),
    `${about.blockTime} With \`--watcher-db\`, a deposit waits up to 10 seconds for it.`,
  ),
  publicKey: described(
    hex,
    "The output's public key in hex. It identifies the deposit on every service, so credit each one only once.",
  ),
};

export const depositJson = named("Deposit", depositFields);

export const withdrawalJson = z
  .object({
    id: z
      .string()
      .describe(
        "Identifies a withdrawal's success or one failed attempt. It stays the same after a restore.",
      ),
    cursor: z.string().describe(about.eventCursor),
    account_id: z.string().describe(about.payingAccountId),
    idempotency_key: z.string().describe(about.idempotencyKey),
    transaction_log_id: z.string().describe(about.transactionLogId),
    status: z
      .enum(["succeeded", "failed"])
      .describe(
        "`succeeded` is final. `failed` ends one attempt, and never permits a refund, because the key can still pay.",
      ),
    outcome: z
      .enum(["paid", "unpaid"])
      .describe("`paid` if `status` is `succeeded`, and `unpaid` if it is `failed`."),
    failure_reason: z.enum(FAILURE_REASONS).nullable().describe(about.failureReason),
    payees: z
      .array(
        z.object({
          address: z.string().describe(about.payeeAddress),
          amount: amountJson.describe(about.outputAmount),
          public_key: hexSchema.describe(about.outputPublicKey),
        }),
      )
      .describe(about.payeeOutputs),
    fee: amountJson
      .nullable()
      .describe("The fee that was paid, or null if the withdrawal failed or the fee is unknown."),
    block_index: decimalSchema.nullable().describe(about.finalizedBlockIndex),
    comment: z.string().describe(about.comment),
    created_at: logTime.describe(about.createdAt),
    submitted_at: logTime.describe(about.submittedAt),
    finalized_at: logTime.describe(about.finalizedAt),
  })
  .meta({ title: "WithdrawalEvent" });

export const invoiceJson = z
  .object({
    id: z.string().describe("The invoice's id, which is also the path of its checkout page."),
    state: z
      .enum(INVOICE_STATES)
      .describe(
        "The payment status. `open`: nothing has been received in the invoice's token. `partly_paid`: less than the amount has been received. `paid`: the amount arrived before the expiry. `overpaid`: the amount arrived before the expiry, and `received` exceeds it. `expired`: the expiry has passed without the full amount, but later payments are still recorded. `paid_late`: the amount was reached only at or after the expiry. `unknown`: the invoice may be paid, but the full amount has not been recorded.",
      ),
    account_id: z.string().describe(about.receivingAccountId),
    idempotency_key: z
      .string()
      .describe("The key with which you created the invoice, such as your order's id."),
    reference: z.string().describe("The text that the payer sees, or an empty string."),
    amount: amountJson.describe("The full amount requested, in smallest units."),
    received: amountJson.describe(
      "The sum of the deposits in the invoice's token, including late ones, in smallest units.",
    ),
    expires_at: decimalSchema.describe("The time from which a payment is late, in Unix seconds."),
    cancelled_at: decimalSchema
      .nullable()
      .describe(
        "The time at which the shop cancelled the invoice, in Unix seconds, or null if it has not. It does not affect `state`.",
      ),
    first_block_index: decimalSchema.describe(
      "The first block that can contain a payment to the invoice. Store it, because a recovery repeats the request with it.",
    ),
    is_watched: z
      .boolean()
      .describe(
        "Whether the service would find a new payment without a recheck. Over Fog, it becomes false 24 hours after the expiry or the cancellation, once the invoice has no unspent funds, or earlier if the account is full.",
      ),
    checkout_url: z
      .string()
      .nullable()
      .describe(
        "The invoice's checkout page, or null if the service does not serve those pages. Anyone who has the URL can see the invoice. Add `?lang=` with `en`, `de`, `es`, `fr` or `pt` to override the browser's language.",
      ),
    return_url: z
      .string()
      .nullable()
      .describe("The shop's page that the checkout page links to, or null if the request had none."),
    subaddress_index: decimalSchema.describe(
      "The index of the invoice's address, which derives from the account's view key and the idempotency key.",
    ),
    address: z
      .string()
      .describe("The invoice's own Base58 address. Every payment to it belongs to this invoice."),
    payment_request: z
      .string()
      .describe(
        "A Base58 code with the address, the reference and the full amount, even after a partial payment.",
      ),
    link: z
      .string()
      .describe(
        "The payment request as a `mob:` URI, for a link or a QR code. To make this project's wallets warn about a late or repeated payment, append `?total=VALUE&expires=TIME`, with `amount.value` and `expires_at`.",
      ),
    deposits: z
      .array(
        z.object({
          public_key: z.string().describe(about.outputPublicKey),
          amount: amountJson.describe(about.outputAmount),
          block_index: decimalSchema.describe(about.outputBlockIndex),
          received_at: decimalSchema.nullable().describe(about.blockTime),
          is_counted: z
            .boolean()
            .describe(
              "Whether the deposit is part of `received`. It is false for a deposit in another token.",
            ),
          is_late: z
            .boolean()
            .describe(
              "Whether the deposit reached the ledger at or after the expiry. The block's timestamp decides. Without one, the deposit is late only if a quorum of nodes, polled after the expiry, did not have its block yet. The value never changes.",
            ),
        }),
      )
      .describe("Every payment to the invoice's address, including late ones and those in other tokens."),
  })
  .meta({ title: "Invoice" });
