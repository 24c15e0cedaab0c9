/**
 * Determines the token of a row. There is no default token, and no search of free text could find every currency in every
 * language. The amount, its heading or the token column therefore states the token, and `--token` can replace them only in
 * a file that has no title and no unknown column.
 */

import { UserError } from "@mobilecoin-ts/operations";
import type { Token } from "@mobilecoin-ts/sdk";
import { findUnit, getDefaultUnit, type TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import { fold } from "./label-words.ts";
import { readToken } from "./read-amount.ts";
import { formatRows, NEVER_CONVERTS, quoteCell, RowError } from "./row-problems.ts";
import type { Table } from "./table.ts";

/** The headings of a column that can only hold the unit of the amounts. */
const UNIT_HEADINGS =
  /^(?:(?:amount|pay|payment|payout)[ _-]?)?(?:units?|uom|einheit|unite|unidade?|denom(?:ination)?|scale|multiplier|decimals|currency|curr?|ccy|wae?hrung|whg|devise|monnaie|moneda|divisa|moeda|[vw]aluta|token|asset|coin|crypto(?:currency)?|symbol|ticker)(?:[ _-]?(?:code|name|symbol|type|of (?:amount|measure|payment)))?$|^(?:token|asset|coin|currency)[ _]?id$/;

/** The headings under which a number is a token id. */
const TOKEN_ID_HEADINGS = /\b(?:token|asset|coin|currency)(?:[ _]?(?:id|code))?$/;

/** Returns the unit that a row's cells or the amount's heading state, if any. @throws RowError if they state several. */
export function readStatedUnit(names: readonly string[], network: TokenSource): Token | undefined {
  const quoted = names.map(quoteCell).join(" and ");
  const [tokenId, otherId] = new Set(names.map((name) => readToken(name, network)));
  if (tokenId === undefined) return undefined;
  if (otherId !== undefined) throw new RowError(`expected one token, got ${quoted}; ${NEVER_CONVERTS}`);

  // A token id is not a unit, so the network's decimals do not apply to it.
  const [unit = getDefaultUnit(tokenId), ...others] = names.flatMap((name) => findUnit(name, network) ?? []);
  if (others.some(({ decimals }) => decimals !== unit.decimals))
    throw new RowError(`expected one unit, got ${quoted}; ${NEVER_CONVERTS}`);
  return unit;
}

/** Describes the first title or unknown column, whose text could state another unit. Returns undefined if there is none. */
export function findUnreadText({ title, headings, columns, rows }: Table): string | undefined {
  // Excel reads a line such as `sep=;` as the file's separator, and does not show it.
  const titleRow = title.find(({ cells }) => !/^(?:sep=[,;|]?)?$/i.test(cells.join("")));
  if (titleRow !== undefined) return `the title in row ${titleRow.number}`;

  const known = Object.values(columns);
  const index = headings.findIndex(
    (heading, index) =>
      !known.includes(index) &&
      !UNIT_HEADINGS.test(fold(heading)) &&
      (heading !== "" || rows.some(({ cells }) => cells[index])),
  );
  return index < 0 ? undefined : `the unknown column ${index + 1} (${quoteCell(headings[index] ?? "")})`;
}

/** Returns the error for the rows that have no token. `unreadText` is the result of `findUnreadText`. */
export function explainMissingToken(rows: readonly number[], unreadText: string | undefined): UserError {
  const problem = `${formatRows(rows)}: the token is missing`;
  const remedy = `${NEVER_CONVERTS}, so check that they are in a token such as MOB or eUSD; then state it in their heading, as in "amount (MOB)", in a column "token", or after each amount`;
  return unreadText === undefined
    ? new UserError(problem, { advice: `${remedy}, or pass --token; this command sent nothing` })
    : new UserError(`${problem}, and --token is not enough, because ${unreadText} could state another unit`, {
        advice: `${remedy}; this command sent nothing`,
      });
}

/** Checks `--token` against the heading of the amounts. @throws UserError if they name different tokens. */
export function requireSameHeading({ tokens }: Table, selected: Token, network: TokenSource): void {
  const other = tokens.find((name) => findUnit(name, network)?.id !== selected.id);
  if (other === undefined) return;
  throw new UserError(
    `the heading of the amounts states ${quoteCell(other)}, but --token is ${selected.symbol}`,
    { advice: `${NEVER_CONVERTS}; correct the heading, or remove --token; this command sent nothing` },
  );
}

/** Checks a row's cells under headings such as `unit`. @throws RowError if one of them is not the row's unit. */
export function requireSameUnit(
  { headings, columns }: Table,
  cells: readonly string[],
  unit: Token,
  network: TokenSource,
): void {
  for (const [index, text] of cells.entries()) {
    if (text === "" || [columns.address, columns.amount, columns.token].includes(index)) continue;
    if (agreesWithUnit(fold(headings[index] ?? ""), text, unit, network)) continue;
    throw new RowError(
      `column ${index + 1} contains ${quoteCell(text)}, but the amount would be paid in ${unit.symbol}, and ${NEVER_CONVERTS}; ` +
        'if that is the unit of the amount, convert it to a token and write that token instead; only if it is not, give that column a heading such as "note"',
    );
  }
}

function agreesWithUnit(heading: string, text: string, unit: Token, network: TokenSource): boolean {
  if (/^\d{1,20}$/.test(text) && TOKEN_ID_HEADINGS.test(heading)) return BigInt(text) === unit.id;
  if (!UNIT_HEADINGS.test(heading)) return true;
  // A factor of 1 changes nothing, and a number of units is a quantity.
  if (text === "1" || (heading === "units" && /^[\d.,]+$/.test(text))) return true;
  const stated = findUnit(text, network);
  return stated?.id === unit.id && stated.decimals === unit.decimals;
}
