/** Finds the addresses that a payout would not pay. Such an address may be a payment, so its list must not end as fully paid. */

import { withoutBlanks } from "@mobilecoin-ts/documents";
import { containsAddress, findAddresses } from "./find-addresses.ts";
import { splitUnit } from "./read-amount.ts";
import { type ColumnOptions, findFirstColumn } from "./read-header.ts";
import { rejectProblems } from "./row-problems.ts";
import type { TableRow } from "./table.ts";

const REFUND_HEADINGS =
  /refund|return|r(?:ü|ue)ck(?:zahl|erstatt|gabe|sende)|erstattung|rembours|reembols|devolu/i;

/** The headings which state that their addresses are not recipients. */
const NON_RECIPIENT_HEADINGS = new RegExp(
  String.raw`${REFUND_HEADINGS.source}|sender|payer|(?:\b|_)(?:from|old|previous|former)(?:\b|_)`,
  "i",
);

/** The headings whose last word shows that their numbers are not money. */
const NON_AMOUNT_HEADINGS =
  /(?:(?:\b|_|employee|staff|user|customer|order)(?:id|no|ref|reference|invoice|order|year|month|week|period|hours|days|quantity|qty|count|zip)|#|nr|number|nummer|date|datum|time|timestamp|phone|code)\.?$/i;

const NAME_HEADINGS = /name|nom|who|user|recipient|payee|employee|member/i;

/** Checks the rows up to and including the header. @throws UserError that names each one with an address. */
export function rejectAddressesAbove(title: readonly TableRow[], header: TableRow): void {
  rejectProblems(
    [...title, header]
      .filter(({ cells }) => cells.some(containsAddress))
      .map(
        ({ number }) =>
          `row ${number}: an address is ${number === header.number ? "in" : "above"} the header, so it would not be paid`,
      ),
    "put the header in the first row, and each payment in its own row below it; this command sent nothing",
  );
}

/** Checks the cells outside the address column. @throws UserError that names each row with another recipient. */
export function rejectAddressesBeside(
  headings: readonly string[],
  rows: readonly TableRow[],
  options: ColumnOptions,
): void {
  const address = findFirstColumn(headings, "address", options);
  const findAmountColumns = createAmountFinder(headings, rows, options);
  const problems = rows.flatMap(({ number, cells }) => {
    const [own = ""] = findAddresses(cells[address] ?? "");
    const column = cells.findIndex((cell, index) => {
      if (index === address || !containsAddress(cell)) return false;
      if (findAmountColumns(index).some((other) => isSum(cells[other] ?? ""))) return true;
      // A cell that holds more than one code may have swallowed other rows, because of a stray quotation mark.
      if (/^[\w:/]+$/.test(cell) && NON_RECIPIENT_HEADINGS.test(headings[index] ?? "")) return false;
      return containsAddress(withoutBlanks(cell).replaceAll(own, ""));
    });
    return column < 0 ? [] : `row ${number}: column ${column + 1} has an address that would not be paid`;
  });
  rejectProblems(
    problems,
    `give each payment its own row, with its address in column ${address + 1}, and move a second table below the first; ` +
      'only an address that must not be paid belongs in a column "refund address", directly after the last column; this command sent nothing',
  );
}

/**
 * Returns a function that lists the columns in which a number would be the amount for another column's address: the next
 * column that is not a name, those of a table that an empty column separates from the list, and those with a heading such as
 * `refund amount`.
 */
function createAmountFinder(
  headings: readonly string[],
  rows: readonly TableRow[],
  options: ColumnOptions,
): (column: number) => readonly number[] {
  const [address = 0, amount = 0, ...others] = (["address", "amount", "id", "token", "name"] as const).map(
    (column) => findFirstColumn(headings, column, options),
  );
  const filled = new Set(
    [headings, ...rows.map(({ cells }) => cells)].flatMap((cells) =>
      cells.flatMap((cell, index) => (cell === "" ? [] : index)),
    ),
  );
  const columns = [...filled].toSorted((a, b) => a - b);
  // Adjacent columns have the same number of empty columns before them.
  const tables = new Map(columns.map((index, position) => [index, index - position]));
  const candidates = columns.filter(
    (index) =>
      ![address, amount, ...others].includes(index) && !NON_AMOUNT_HEADINGS.test(headings[index] ?? ""),
  );

  return (column) => {
    const table = tables.get(column);
    const isSeparate = table !== tables.get(address) && table !== tables.get(amount);
    const next = columns.find((index) => index > column && !NAME_HEADINGS.test(headings[index] ?? ""));
    return candidates.filter(
      (index) =>
        index === next ||
        (isSeparate && tables.get(index) === table) ||
        REFUND_HEADINGS.test(headings[index] ?? ""),
    );
  };
}

/** Returns whether a cell is a number, with or without a unit, and is not a date. */
function isSum(cell: string): boolean {
  if (cell.length > 64) return false;
  const { number } = splitUnit(cell);
  const isDate = /^\d+\.\d\d?\.\d+$/.test(number);
  return !isDate && /^(?:\p{L}{0,3}\p{Sc} ?)?[.,]?\d[\d.,'’ ]*[\p{Sc}k-]?$/u.test(number);
}
