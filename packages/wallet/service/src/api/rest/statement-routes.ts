import { pipeline } from "node:stream/promises";
import { formatStatement, type toMovementJson } from "@mobilecoin-ts/sdk/internal";
import { RESPONSE_SENT } from "@mobilecoin-ts/service/http";
import { z } from "zod";
import { WalletServiceError } from "../../model/error.ts";
import { amountJson } from "../shared/values/amount-json.ts";
import * as about from "../shared/values/descriptions.ts";
import { decimalSchema, plain } from "../shared/values/results.ts";
import { defineRoute } from "./route.ts";

const bound = z.string().max(20);
const signed = z.string().regex(/^-?[0-9]+$/);

/** Unknown parameters are rejected, because a misspelled bound would return the balances of another period. */
const statementQuery = z.strictObject({
  account_id: z.string().describe(about.accountId),
  from: bound
    .optional()
    .describe(
      "The inclusive start: a block index, or a UTC date such as 2026-01-31. Default: the start of the account's history.",
    ),
  to: bound
    .optional()
    .describe(
      "The inclusive end: a block index, or a UTC date such as 2026-01-31. By default, or if the period has not ended, it is the last synced block.",
    ),
  format: z
    .enum(["json", "csv"])
    .default("json")
    .describe("`json` (the default) has amounts in smallest units, and `csv` has exact decimals."),
  decimal_separator: z
    .enum(["point", "comma"])
    .optional()
    .describe(
      "The number format of a CSV statement: `point` (the default), or `comma` with semicolons between cells. Use `comma` if your spreadsheet reads 1.125 as 1125.",
    ),
});

const movementJson = z.object({
  id: z
    .string()
    .describe("The id of the history entry. An entry that changes several tokens has one movement for each."),
  block_index: decimalSchema.describe("The index of the block in which the balance changed."),
  time: decimalSchema.nullable().describe(about.blockTime),
  type: z
    .string()
    .describe(
      "The kind of history entry in snake case, such as `received`, `sent` or `self_transfer`. It is `cancellation` for a cancellation's fee, and `incomplete` if only the change of the balance is known.",
    ),
  token_id: decimalSchema.describe(about.tokenId),
  amount: signed.describe(
    "The signed change of the balance before the fee, in smallest units. It is 0 for a merge or a transfer within the account.",
  ),
  fee: decimalSchema
    .nullable()
    .describe(
      "The fee that the account paid, in smallest units. It is null if there was none, or if neither a log nor a memo records it, in which case `amount` includes it.",
    ),
  balance: signed.describe("The previous balance plus `amount`, minus `fee`, in smallest units."),
  subaddress_index: decimalSchema
    .nullable()
    .describe("The index of the address that received an incoming payment, or null for other movements."),
  counterparties: z
    .array(z.string())
    .describe(
      "The payees' addresses, or the address hashes in memos, which the service does not authenticate.",
    ),
  idempotency_key: z
    .string()
    .nullable()
    .describe("The key of the account's own payment, or null if the service has no record of one."),
  comment: z
    .string()
    .describe(
      "The comment of the payment, or of the receiving address. A payment to an invoice has the invoice's idempotency key.",
    ),
}) satisfies z.ZodType<ReturnType<typeof toMovementJson>>;

export const statementJson = z
  .object({
    first_block_index: decimalSchema.describe("The first block that the statement covers."),
    next_block_index: decimalSchema.describe("The block at which the next statement starts."),
    opening_balances: z
      .array(amountJson)
      .describe("The balance of each token before the first block, in smallest units."),
    movements: z.array(movementJson).describe("The changes to the balances, oldest first."),
    closing_balances: z
      .array(amountJson)
      .describe("The balance of each token after the last movement, in smallest units."),
  })
  .meta({ title: "Statement" });

/** The statement is streamed, so a failure after the first byte breaks the connection. */
export const STATEMENT_ROUTE = defineRoute({
  method: "GET",
  path: "/statement",
  operationId: "getStatement",
  tag: "Statements",
  summary: "Returns an account's balances and movements for a range of dates or blocks.",
  description:
    "The closing balances come last, so a download without them is incomplete. In CSV, an unknown `fee` is empty, and text that a spreadsheet would read as a formula or a number starts with an apostrophe. Spreadsheets round amounts to 15 digits.\n\n" +
    "The CSV columns `amount`, `fee` and `balance` count whole MOB, whole eUSD, or the smallest units of any other token. If the network's token list names such a token, the columns `display_token`, `display_amount`, `display_fee` and `display_balance` follow, with its symbol and decimals. A period without funds has balances of 0 MOB.\n\n" +
    "A statement covers only the addresses and invoices that the service tracks. If an imported account skips the oldest blocks, its statement starts at its first block, without earlier funds.\n\n" +
    "The service dates each block as it downloads it, so the blocks that its ledger already had are undated. To select and show their dates, start it with `--watcher-db`. That needs no rescan.",
  errors: {
    AccountNotFound: "The service has no account with this id.",
    NotSynced: "The service is not ready.",
    InvalidArgument:
      "The statement would be incomplete: a view-only account lacks key images, Fog is missing a payment, a date needs a block that has no timestamp, or the period starts before the account's first block.",
  },
  scope: "read",
  request: statementQuery,
  response: plain(statementJson),
  alternativeType: "text/csv",
  async handle({ account_id: accountId, format, decimal_separator: numbers, ...range }, { engine, http }) {
    if (format === "json" && numbers === "comma")
      throw new WalletServiceError(
        "InvalidArgument",
        "a JSON statement has no decimal separator: add `format=csv`, or omit `decimal_separator`",
      );
    const { incoming, outgoing } = http.env;
    const statement = await engine.statement(accountId, range);
    outgoing.writeHead(200, {
      "content-type": format === "csv" ? "text/csv; charset=utf-8" : "application/json",
    });
    await pipeline(incoming.method === "HEAD" ? [] : formatStatement(statement, format, numbers), outgoing);
    return RESPONSE_SENT;
  },
});
