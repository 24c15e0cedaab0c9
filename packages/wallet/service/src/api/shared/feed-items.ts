/** The JSON forms of deposits, withdrawal events and invoices. The HTTP routes return them, and JSON-RPC methods accept them. */
import { z } from "zod";
import { INVOICE_STATES } from "../../engine/invoices/invoice-state.ts";
import { FAILURE_REASONS } from "../../model/failure-reasons.ts";
import { amount, amountJson } from "./values/amount-json.ts";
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
  cursor: text,
  accountId: text,
  txoId: text,
  subaddressIndex: decimal,
  comment: text,
  amount,
  blockIndex: decimal,
  receivedAt: described(nullable(decimal), "The block's timestamp in Unix seconds."),
  publicKey: described(hex, "Identifies the deposit on every service."),
};

export const depositJson = named("Deposit", depositFields);

export const withdrawalJson = z
  .object({
    id: z
      .string()
      .describe(
        "Identifies a withdrawal's success or one failed attempt. It stays the same after a restore.",
      ),
    cursor: z.string(),
    account_id: z.string(),
    idempotency_key: z.string(),
    transaction_log_id: z.string(),
    status: z.enum(["succeeded", "failed"]),
    outcome: z.enum(["paid", "unpaid"]),
    failure_reason: z.enum(FAILURE_REASONS).nullable(),
    payees: z.array(z.object({ address: z.string(), amount: amountJson, public_key: hexSchema })),
    fee: amountJson
      .nullable()
      .describe("The fee that was paid, or null if the withdrawal failed or the fee is unknown."),
    block_index: decimalSchema.nullable(),
    comment: z.string(),
    created_at: logTime,
    submitted_at: logTime,
    finalized_at: logTime,
  })
  .meta({ title: "WithdrawalEvent" });

export const invoiceJson = z
  .object({
    id: z.string().describe("The invoice's id, which is also the path of its checkout page."),
    state: z.enum(INVOICE_STATES),
    account_id: z.string(),
    idempotency_key: z.string(),
    reference: z.string(),
    amount: amountJson,
    received: amountJson.describe("The sum of the counted deposits, including late ones."),
    expires_at: decimalSchema,
    cancelled_at: decimalSchema
      .nullable()
      .describe("The time at which the shop cancelled the invoice. It does not affect `state`."),
    first_block_index: decimalSchema,
    is_watched: z.boolean().describe("Whether the service would find a new payment without a recheck."),
    checkout_url: z
      .string()
      .nullable()
      .describe("The invoice's checkout page, if the service serves those pages."),
    return_url: z.string().nullable(),
    subaddress_index: decimalSchema,
    address: z.string(),
    payment_request: z.string(),
    link: z.string().describe("The payment request as a mob: URI."),
    deposits: z.array(
      z.object({
        public_key: z.string(),
        amount: amountJson,
        block_index: decimalSchema,
        received_at: decimalSchema.nullable(),
        is_counted: z.boolean().describe("False for a deposit in another token."),
        is_late: z.boolean(),
      }),
    ),
  })
  .meta({ title: "Invoice" });
