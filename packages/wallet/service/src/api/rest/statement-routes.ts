import { pipeline } from "node:stream/promises";
import { formatStatement, type toMovementJson } from "@mobilecoin-ts/sdk/internal";
import { RESPONSE_SENT } from "@mobilecoin-ts/service/http";
import { z } from "zod";
import { WalletServiceError } from "../../model/error.ts";
import { amountJson } from "../shared/values/amount-json.ts";
import { decimalSchema, plain } from "../shared/values/results.ts";
import { defineRoute } from "./route.ts";

const bound = z
  .string()
  .max(20)
  .describe("An inclusive bound: a block index, or a UTC date such as 2026-01-31.");
const signed = z.string().regex(/^-?[0-9]+$/);

/** Unknown parameters are rejected, because a misspelled bound would return the balances of another period. */
const statementQuery = z.strictObject({
  account_id: z.string(),
  from: bound.optional(),
  to: bound.optional(),
  format: z.enum(["json", "csv"]).default("json"),
  decimal_separator: z
    .enum(["point", "comma"])
    .optional()
    .describe(
      "The number format of a CSV statement: `point` (the default), or `comma` with semicolons between cells.",
    ),
});

const movementJson = z.object({
  id: z.string(),
  block_index: decimalSchema,
  time: decimalSchema.nullable().describe("The block's timestamp in Unix seconds."),
  type: z.string(),
  token_id: decimalSchema,
  amount: signed.describe("The change of the balance before the fee."),
  fee: decimalSchema.nullable(),
  balance: signed.describe("The previous balance plus the amount, minus the fee."),
  subaddress_index: decimalSchema.nullable(),
  counterparties: z.array(z.string()),
  idempotency_key: z.string().nullable(),
  comment: z.string(),
}) satisfies z.ZodType<ReturnType<typeof toMovementJson>>;

export const statementJson = z
  .object({
    first_block_index: decimalSchema,
    next_block_index: decimalSchema.describe("The block at which the next statement starts."),
    opening_balances: z.array(amountJson),
    movements: z.array(movementJson),
    closing_balances: z.array(amountJson),
  })
  .meta({ title: "Statement" });

/** The statement is streamed, so a failure after the first byte breaks the connection. */
export const STATEMENT_ROUTE = defineRoute({
  method: "GET",
  path: "/statement",
  operationId: "getStatement",
  summary: "Returns an account's balances and movements for a range of dates or blocks.",
  scope: "read",
  spends: false,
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
