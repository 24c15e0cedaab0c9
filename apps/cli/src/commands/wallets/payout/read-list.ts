/** Reads and validates a payout list. A row's identity never depends on its position or on how the file was saved. */

import { createReadStream } from "node:fs";
import { buffer } from "node:stream/consumers";
import { AccountError, type Printable, type PublicAddress, readPrintable } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { UserError } from "@mobilecoin-ts/operations";
import { type Amount, SdkError, type Token } from "@mobilecoin-ts/sdk";
import { findUnit, type TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import { resolveToken } from "../../../wallet/token-option.ts";
import { type DecimalSeparator, readAmount, splitUnit } from "./read-amount.ts";
import { type Column, suggestIdOption } from "./read-header.ts";
import { readTable, type TableOptions } from "./read-table.ts";
import { quoteCell, RowError, rejectProblems } from "./row-problems.ts";
import {
  explainMissingToken,
  findUnreadText,
  readStatedUnit,
  requireSameHeading,
  requireSameUnit,
} from "./row-token.ts";
import type { Table, TableRow } from "./table.ts";

const MAX_BYTES = 8 * 2 ** 20;
/** Longer cells are not decoded, because Base58 takes quadratic time. */
const MAX_ADDRESS_LENGTH = 4_000;
const MAX_AMOUNT_LENGTH = 64;

export interface ListOptions extends TableOptions {
  readonly token?: bigint | string;
  readonly decimalSeparator?: DecimalSeparator;
}

export interface PayoutRow {
  /** The row number that a spreadsheet shows. */
  readonly number: number;
  readonly id: string | undefined;
  readonly name: string;
  readonly to: PublicAddress;
  readonly amount: Amount;
  /** The string from which the row's idempotency key is derived. Its format must never change. */
  readonly identity: string;
}

export interface PayoutList {
  readonly rows: readonly PayoutRow[];
  /** The option that would select a column of ids, if the list has no ids but appears to have such a column. */
  readonly idOption: string | undefined;
}

/** Reads a list from a file. Throws the same errors as `parseList`, or a UserError if the file is too large or unreadable. */
export async function readList(
  path: string,
  options: ListOptions,
  network?: TokenSource,
): Promise<PayoutList> {
  const bytes = await buffer(createReadStream(path, { end: MAX_BYTES })).catch((cause: unknown) => {
    throw new UserError(`cannot read ${path}`, { cause, advice: "pass the path of a CSV file" });
  });
  if (bytes.length > MAX_BYTES) {
    throw new UserError(`${path} is larger than ${MAX_BYTES / 2 ** 20} MiB`, {
      advice: "split it into several files, and pay each with its own run name",
    });
  }
  return parseList(bytes, options, network);
}

/** Returns the rows of a list. @throws UserError that names the invalid rows. */
export function parseList(bytes: Uint8Array, options: ListOptions = {}, network?: TokenSource): PayoutList {
  const table = readTable(bytes, options, network);
  const idOption = suggestIdOption(table);
  if (table.rows.length === 0) {
    throw new UserError("the file has no rows below its header", { advice: "add one row for each payment" });
  }

  const selected = resolveToken(options.token, network);
  if (selected !== undefined) requireSameHeading(table, selected, network);
  const unreadText = findUnreadText(table);
  const optionUnit = unreadText === undefined ? selected : undefined;

  const rows = new Map<string, PayoutRow>();
  const problems: string[] = [];
  const withoutToken: number[] = [];
  for (const tableRow of table.rows) {
    try {
      const row = readRow(table, tableRow, optionUnit, options, network);
      if (row === undefined) {
        withoutToken.push(tableRow.number);
        continue;
      }
      const first = rows.get(row.identity);
      if (first !== undefined) throw new RowError(describeRepeat(row, first, idOption));
      rows.set(row.identity, row);
    } catch (error) {
      if (!(error instanceof RowError || error instanceof SdkError)) throw error;
      problems.push(`row ${tableRow.number}: ${error.message}`);
    }
  }
  rejectProblems(problems, "correct the file and repeat the command; this command sent nothing");
  if (withoutToken.length > 0) throw explainMissingToken(withoutToken, unreadText);
  return { rows: [...rows.values()], idOption };
}

function describeRepeat({ id }: PayoutRow, first: PayoutRow, idOption: string | undefined): string {
  return id === undefined
    ? `row ${first.number} has the same address and token; combine the rows, or add ${idOption ?? "an id column"}`
    : `the id ${quoteCell(id)} is already used in row ${first.number}; give each row its own id`;
}

/** Returns a row's payment, or undefined if the row states no token and `optionUnit` is undefined. */
function readRow(
  table: Table,
  { number, cells }: TableRow,
  optionUnit: Token | undefined,
  options: ListOptions,
  network: TokenSource,
): PayoutRow | undefined {
  const cell = (column: Column) => {
    const index = table.columns[column];
    return index === undefined ? undefined : (cells[index] ?? "");
  };
  requireAlignedCells(table, cells, options, network);
  const to = readAddress(cell("address") ?? "");
  const amountCell = cell("amount") ?? "";
  if (amountCell.length > MAX_AMOUNT_LENGTH) throw new RowError(`${quoteCell(amountCell)} is not an amount`);
  const { number: digits, unit } = splitUnit(amountCell);
  const names = [cell("token") ?? "", unit, ...table.tokens].filter((name) => name !== "");
  const rowUnit = readStatedUnit(names, network) ?? optionUnit;
  if (rowUnit === undefined) return undefined;
  requireSameUnit(table, cells, rowUnit, network);
  const amount = readAmount(digits, rowUnit, options.decimalSeparator);
  const id = cell("id");
  const identity =
    id === undefined
      ? `address ${bytesToHex(to.viewPublicKey)} ${bytesToHex(to.spendPublicKey)} ${amount.tokenId}`
      : `id ${normalizeId(id)}`;
  return { number, id, name: cell("name") ?? "", to, amount, identity };
}

/** Rejects a row whose cells may have shifted, as they do if an amount such as 1,250.50 has no quotation marks. */
function requireAlignedCells(
  { separator, headings, columns }: Table,
  cells: readonly string[],
  { decimalSeparator }: ListOptions,
  network: TokenSource,
): void {
  const width = headings.length;
  const { amount = 0, id, token } = columns;
  const [whole = "", rest = ""] = cells.slice(amount);
  const fitsHeader = cells.length === width && headings[amount + 1] !== "";
  const isNumberExpected =
    fitsHeader && (decimalSeparator === "point" || id === amount + 1 || token === amount + 1);
  const restUnit = /^\d+(?:\.\d+)? ?(.*)$/.exec(rest)?.[1];
  const endsAmount = restUnit === "" || findUnit(restUnit ?? "", network) !== undefined;
  const mayBeSplit = /^(?:\p{L}+ ?)?\d[\d. '’]*$/u.test(whole) && endsAmount;
  const hasDecimals = /\.(?:\d{1,2}|\d{4,})$/.test(whole);
  if (separator === "," && mayBeSplit && !hasDecimals && !isNumberExpected) {
    throw new RowError(
      `the amount is ambiguous: it is either ${quoteCell(whole)} or ${quoteCell(`${whole},${rest}`)}; ` +
        (fitsHeader ? `if it is ${quoteCell(whole)}, pass --decimal-separator point; otherwise, ` : "") +
        "write it without commas and with its token, such as 1250.50 MOB",
    );
  }
  if (cells.length < width || cells.slice(width).some((extra) => extra !== "")) {
    throw new RowError(`expected ${width} cells as in the header, got ${cells.length}`);
  }
}

function readAddress(text: string): PublicAddress {
  if (text === "")
    throw new RowError(
      "the address is missing; delete rows that are not payments, such as totals, but move a remark about the amounts above the header",
    );
  const content = decodeAddress(text);
  if (content?.kind === "publicAddress") return content.address;
  // The cell is not shown, because it may be a gift code or another secret.
  throw new RowError(
    content?.kind === "paymentRequest"
      ? "expected an address, got a payment request; pay it with mobilecoin send"
      : "the address is not a valid address code; check that it was copied completely",
  );
}

function decodeAddress(text: string): Printable | undefined {
  try {
    return text.length > MAX_ADDRESS_LENGTH ? undefined : readPrintable(text);
  } catch (error) {
    if (error instanceof AccountError) return undefined;
    throw error;
  }
}

/** Removes the differences that spreadsheets introduce most often: letter case, and the leading zeros of a number. */
function normalizeId(id: string): string {
  if (id === "") throw new RowError("the id is missing; give each row its own id");
  if (!/^[ -~]{1,100}$/.test(id) || id.includes("?")) {
    throw new RowError(
      `the id ${quoteCell(id)} can change when the file is saved; use up to 100 ASCII characters other than "?"`,
    );
  }
  return id.toLowerCase().replace(/^0+(?=\d+$)/, "");
}
