/** Finds the addresses that a payout would not pay. Such an address may be a payment, so its list must not end as fully paid. */

import { withoutBlanks } from "@mobilecoin-ts/documents";
import { containsAddress, findAddresses } from "./find-addresses.ts";
import { type ColumnOptions, findFirstColumn, resemblesAmount } from "./read-header.ts";
import { rejectProblems } from "./row-problems.ts";
import type { TableRow } from "./table.ts";

/** The headings which state that their addresses are not recipients. */
const NON_RECIPIENT_HEADINGS =
  /refund|return|sender|payer|(?:\b|_)(?:from|old|previous|former)(?:\b|_)|r(?:ü|ue)ck(?:zahl|erstatt|gabe|sende)|erstattung|rembours|reembols|devolu/i;

/** Checks the rows up to and including the header. @throws CliError that names each one with an address. */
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

/** Checks the cells outside the address column. @throws CliError that names each row with another recipient. */
export function rejectAddressesBeside(
  headings: readonly string[],
  rows: readonly TableRow[],
  options: ColumnOptions,
): void {
  const address = findFirstColumn(headings, "address", options);
  const amount = findFirstColumn(headings, "amount", options);
  const problems = rows.flatMap(({ number, cells }) => {
    const [own = ""] = findAddresses(cells[address] ?? "");
    const column = cells.findIndex((cell, index) => {
      if (index === address) return false;
      // A cell that holds more than one code may have swallowed other rows, because of a stray quotation mark.
      if (/^[\w:/]+$/.test(cell) && isNonRecipientColumn(headings, index, amount)) return false;
      return containsAddress(withoutBlanks(cell).replaceAll(own, ""));
    });
    return column < 0 ? [] : `row ${number}: column ${column + 1} has an address that would not be paid`;
  });
  rejectProblems(
    problems,
    `give each payment its own row, with its address in column ${address + 1}, and move a second table below the first; ` +
      'only an address that must not be paid belongs in a column "refund address"; this command sent nothing',
  );
}

/** Returns whether a column has refund addresses or similar ones, and no amounts that would make it a second table. */
function isNonRecipientColumn(headings: readonly string[], column: number, amount: number): boolean {
  const hasAmounts = headings.some(
    (heading, index) =>
      index !== amount &&
      resemblesAmount(heading) &&
      (index === column + 1 || NON_RECIPIENT_HEADINGS.test(heading)),
  );
  return NON_RECIPIENT_HEADINGS.test(headings[column] ?? "") && !hasAmounts;
}
