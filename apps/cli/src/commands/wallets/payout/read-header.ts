/**
 * Maps a header's cells to the columns of a payout. Only standard headings and those that the user names are used: a
 * guessed id column would change the idempotency keys of a run that has already started.
 */

import { UserError } from "@mobilecoin-ts/operations";
import { findUnit, type TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import { containsAddress } from "./find-addresses.ts";
import { findHeadingUnits } from "./heading-units.ts";
import { NEVER_CONVERTS, quoteCell } from "./row-problems.ts";

const COLUMNS = ["id", "address", "amount", "token", "name"] as const;
const MAX_SHOWN_HEADINGS = 20;

export type Column = (typeof COLUMNS)[number];

/** The headings that the user has specified in place of the standard ones. */
export type ColumnOptions = { readonly [Name in Column as `${Name}Column`]?: string };

/** The standard headings, in lower case. An amount's heading can include its token, as in `Amount (eUSD)`. */
const HEADINGS: Readonly<Record<Column, RegExp>> = {
  id: /^id$/,
  address: /^(?:(?:recipient|wallet)[ _])?address$/,
  amount: /^amount(?:(?: in |[ _]| ?[([])(?<unit>[a-z][^()[\]]*)[)\]]?)?$/,
  token: /^(?:token(?:[ _]?id)?|currency|asset|coin)$/,
  name: /^name$/,
};

/** The headings for which a message suggests a column option. */
const LIKELY_HEADINGS: Readonly<Partial<Record<Column, RegExp>>> = {
  id: /(?:\b|_|employee|staff|user|customer)(?:id|no|ref)\b|nr\b|#|number|nummer|n[uú]m[eé]ro|reference|invoice|matr[ií]cul/,
  address: /add?ress|recipient|payee|wallet|empfänger|destinat|direcci|endere/,
  amount: /amount|\bpay\b|salary|betrag|summe|montant|importe|monto|valor/,
};

export interface Header {
  readonly headings: readonly string[];
  readonly columns: Readonly<Record<Column, number | undefined>>;
  /** The tokens in the heading of the amount column. */
  readonly tokens: readonly string[];
}

/** Returns whether a row has the address and amount columns, and every column that the user has named. */
export function isHeader(headings: readonly string[], options: ColumnOptions): boolean {
  return listMissing(headings, options).length === 0;
}

/** Returns the index of the first heading that stands for a column, even if the header is ambiguous. */
export function findFirstColumn(headings: readonly string[], column: Column, options: ColumnOptions): number {
  return headings.findIndex((heading) => listMeanings(heading, options).includes(column));
}

/** Reads a row that satisfies `isHeader`. @throws UserError if a heading is ambiguous, or the amounts' unit is not a token. */
export function readHeader(
  headings: readonly string[],
  row: number,
  options: ColumnOptions,
  network: TokenSource,
): Header {
  const [id, address, amount = 0, token, name] = COLUMNS.map((column) =>
    findColumn(headings, column, row, options),
  );
  const tokens = readTokens(headings[amount] ?? "", row, options, network);
  return { headings, columns: { id, address, amount, token, name }, tokens };
}

/** Returns the error for a file in which none of `rows` is a header. It describes the row that most resembles one. */
export function explainMissingHeader(
  rows: readonly (readonly string[])[],
  options: ColumnOptions,
  network: TokenSource,
): UserError {
  const listFilled = (cells: readonly string[]) => cells.filter((cell) => cell !== "");
  const score = (cells: readonly string[]) =>
    listFilled(cells).length + COLUMNS.filter((column) => findLikely(cells, column)).length;
  const [header = []] = rows
    // A row of data is never shown, because it may contain a gift code or another secret.
    .filter((cells) => listFilled(cells).length > 1 && cells.every((cell) => cell.length <= 60))
    .toSorted((a, b) => score(b) - score(a));
  const headings = listFilled(header);
  const missing = listMissing(headings, options);
  const expected = missing.map((column) => quoteCell(options[`${column}Column`] ?? column)).join(" and ");
  const problem = `the file has no header with the ${missing.length === 1 ? "column" : "columns"} ${expected}`;
  // A file without addresses may be a recovery phrase or a key file that was passed by mistake.
  const hasAddress = rows.flat().some(containsAddress);
  if (headings.length === 0 || !hasAddress) {
    return new UserError(problem, {
      advice:
        "add a header row such as id,address,amount at the top, or specify its headings with --address-column and --amount-column; separate the cells with commas, semicolons or tabs",
    });
  }
  // A heading such as Recipient can be above either names or addresses.
  const [aboveAddress] = rows
    .filter((cells) => cells.length === header.length)
    .flatMap((cells) => headings.filter((heading) => containsAddress(cells[header.indexOf(heading)] ?? "")));
  const payable = headings.filter((heading) =>
    findHeadingUnits(heading, network).every(({ kind }) => kind === "token"),
  );
  const flags = missing.map((column) =>
    formatFlag(
      column,
      (column === "address" ? aboveAddress : undefined) ??
        findLikely(column === "amount" ? payable : headings, column),
    ),
  );
  return new UserError(
    `${problem}; found ${headings.slice(0, MAX_SHOWN_HEADINGS).map(quoteCell).join(", ")}`,
    {
      advice: `specify the headings to use, for example with ${flags.join(" ")}`,
    },
  );
}

/** Returns the option that selects an ignored column which appears to contain ids, if the header has no id column. */
export function suggestIdOption({ headings, columns }: Header): string | undefined {
  if (columns.id !== undefined) return undefined;
  const used = Object.values(columns);
  const heading = findLikely(
    headings.filter((_, index) => !used.includes(index)),
    "id",
  );
  return heading && formatFlag("id", heading);
}

function formatFlag(column: Column, heading: string | undefined): string {
  // The user may paste the option into a shell, which would interpret these characters.
  return `--${column}-column ${heading === undefined || /["$`\\!]/.test(heading) ? "HEADING" : quoteCell(heading)}`;
}

function findLikely(headings: readonly string[], column: Column): string | undefined {
  return headings.find((heading) => LIKELY_HEADINGS[column]?.test(normalize(heading)));
}

function normalize(heading: string): string {
  return heading
    .normalize("NFKC")
    .replace(/\p{Cf}/gu, "")
    .toLowerCase()
    .trim();
}

/** Returns the columns that a heading stands for. An option takes precedence over the heading's standard meaning. */
function listMeanings(heading: string, options: ColumnOptions): readonly Column[] {
  const text = normalize(heading);
  if (text === "") return [];
  const named = COLUMNS.filter((column) => normalize(options[`${column}Column`] ?? "") === text);
  if (named.length > 0) return named;
  return COLUMNS.filter((column) => options[`${column}Column`] === undefined && HEADINGS[column].test(text));
}

function listMissing(headings: readonly string[], options: ColumnOptions): readonly Column[] {
  const found = new Set(headings.flatMap((heading) => listMeanings(heading, options)));
  const isRequired = (column: Column) =>
    column === "address" || column === "amount" || options[`${column}Column`] !== undefined;
  return COLUMNS.filter((column) => isRequired(column) && !found.has(column));
}

function findColumn(
  headings: readonly string[],
  column: Column,
  row: number,
  options: ColumnOptions,
): number | undefined {
  const matches = headings.filter((heading) => listMeanings(heading, options).includes(column));
  const [match] = matches;
  if (match === undefined) return undefined;
  if (matches.length > 1) {
    throw new UserError(
      `row ${row}: expected one ${column} column, got ${matches.map(quoteCell).join(" and ")}`,
      {
        advice: `rename or delete the columns that the payout must ignore, or select one with --${column}-column`,
      },
    );
  }
  const meanings = listMeanings(match, options).filter((meaning) => meaning !== "name");
  if (meanings.length > 1) {
    throw new UserError(`the column ${quoteCell(match)} cannot be both the ${meanings.join(" and the ")}`, {
      advice: "pass a different heading to each column option",
    });
  }
  return headings.indexOf(match);
}

/** Returns the tokens in the heading of the amounts. @throws UserError if it may have any other unit. */
function readTokens(
  heading: string,
  row: number,
  options: ColumnOptions,
  network: TokenSource,
): readonly string[] {
  const suffix = HEADINGS.amount.exec(normalize(heading))?.groups?.unit;
  const token = findUnit(suffix ?? "", network);
  if (token !== undefined) return [token.symbol];
  const units = findHeadingUnits(heading, network);
  const other = units.find(({ kind }) => kind !== "token");
  if (other !== undefined) {
    throw new UserError(
      `row ${row}: the heading of the amounts contains ${quoteCell(other.text)}, which is not a token; expected MOB, eUSD or a symbol that the network lists`,
      {
        advice: `${NEVER_CONVERTS}; if that is their unit, convert them to a token and write that token instead; only if it is not, remove that text`,
      },
    );
  }
  if (suffix !== undefined && options.amountColumn === undefined) {
    throw new UserError(`row ${row}: the heading of the amounts has the extra text ${quoteCell(suffix)}`, {
      advice: `if this column has the amounts to pay, add ${formatFlag("amount", heading)}`,
    });
  }
  return units.map(({ text }) => text);
}
