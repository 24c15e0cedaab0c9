/**
 * Compares the unit in which a row would be paid with the units in the text that a payout otherwise ignores. A statement
 * about the amounts must name exactly that unit, whatever the options are. A unit that is only mentioned, as in an
 * exchange rate or a note, is accepted if the file specifies the row's token.
 */

import type { Token } from "@mobilecoin-ts/sdk";
import { findUnit, type TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import {
  adviseConversion,
  findMentionedUnits,
  findNoteUnits,
  findTokenId,
  findUnits,
  readUnitCell,
  type Unit,
} from "./find-units.ts";
import { fold, isLabelWord } from "./label-words.ts";
import { quoteCell, RowError, rejectProblems } from "./row-problems.ts";
import type { Table, TableRow } from "./table.ts";

/** The headings of a column that can only hold the unit of the amounts. */
const UNIT_HEADINGS =
  /^(?:(?:amount|pay|payment|payout)[ _-]?)?(?:units?|uom|einheit|unite|unidade?|denom(?:ination)?|scale|multiplier|decimals|currency|curr?|ccy|wae?hrung|whg|devise|monnaie|moneda|divisa|moeda|[vw]aluta|token|asset|coin|crypto(?:currency)?|symbol|ticker)(?:[ _-]?(?:code|name|symbol|type|of (?:amount|measure|payment)))?$/;

/** The headings under which a word such as Euro is a person's name. */
const NAME_HEADINGS =
  /^(?:(?:first|last|full|user|nick|sur|vor|nach)[ _]?)?name$|^(?:user|handle|recipient|payee)$/i;

/** Matches a sum of money or the source of a conversion, as in `1 MOB = 0.25 USD` or `converted from EUR`. */
const MENTIONS = /(?:\d ?(?:per |pour )?|\bfrom )(?:\p{L}+|\p{Sc})|\p{Sc} ?\d/giu;

/** A unit outside the amount and token columns. */
export interface Remark extends Unit {
  readonly place: string;
  /** Whether the unit is in the heading of other numbers. */
  readonly hasOwnColumn?: boolean;
}

/** The unit in which a row would be paid, and the most specific place that selects it. */
export interface RowUnit {
  readonly token: Token;
  readonly source: "row" | "heading" | "option" | "default";
}

/**
 * Returns the tokens and currencies that the title and the other columns' headings mention.
 *
 * @throws CliError if they state a unit that is not a token.
 */
export function readRemarks(table: Table, network: TokenSource): readonly Remark[] {
  const remarks: Remark[] = [];
  const problems: string[] = [];
  const readText = (text: string, row: number, place: string) => {
    const units = findUnits(text, network);
    const stated =
      units.find(({ kind }) => kind === "other") ??
      findUnits(text.replace(MENTIONS, " 1 "), network).find(({ kind }) => kind === "currency");
    if (stated !== undefined)
      problems.push(`row ${row}: ${place} contains ${quoteCell(stated.text)}, which is not a token`);
    for (const unit of units) remarks.push({ ...unit, place });
  };

  for (const row of table.title) readText(joinCells(row), row.number, "the title");
  const { amount = 0 } = table.columns;
  const last = table.title.at(-1);
  // A symbol directly above the amounts' heading is the upper line of that heading. The first column has the title.
  const symbol = amount > 0 ? /^\(?([A-Z]{2,6})\)?$/.exec(last?.cells[amount] ?? "")?.[1] : undefined;
  if (last && symbol && !isLabelWord(symbol) && findUnits(symbol, network).length === 0)
    problems.push(`row ${last.number}: the title contains ${quoteCell(symbol)}, which is not a token`);

  for (const [index, heading] of table.headings.entries()) {
    if (index === amount) continue;
    const place = `the heading of column ${index + 1}`;
    const units = findUnits(heading, network);
    if (units.length === 0) continue;
    const values = table.rows.flatMap(({ cells }) => cells[index] || []);
    const hasNumbers = values.length > 0 && values.every((value) => /^\P{L}{0,3}\d|^-$/u.test(value));
    if (hasNumbers) {
      const currencies = units.filter(({ kind }) => kind === "currency");
      remarks.push(...currencies.map((unit) => ({ ...unit, place, hasOwnColumn: true })));
    } else if (values.length === 0 || units.some(({ kind }) => kind !== "token")) {
      readText(heading, table.headerRow, place);
    }
  }

  rejectProblems(problems, `${adviseConversion()}; this command sent nothing`);
  return remarks;
}

/** Checks a row's other cells, and the file's remarks. @throws RowError if they may give its amount another unit. */
export function requireSameUnit(
  table: Table,
  remarks: readonly Remark[],
  cells: readonly string[],
  { token, source }: RowUnit,
  network: TokenSource,
): void {
  const isPaidUnit = (text: string) => {
    const unit = findUnit(text, network);
    if (unit === undefined) return findTokenId(text) === token.id;
    return unit.id === token.id && unit.decimals === token.decimals;
  };
  const reject = ({ place, text }: Pick<Remark, "place" | "text">, remedy?: string) =>
    new RowError(
      `${place} contains ${quoteCell(text)}, but the amount would be paid in ${token.symbol}; ${adviseConversion(remedy)}`,
    );

  const { id, address, amount = 0, name, token: tokenColumn } = table.columns;
  const mentions = [...remarks];
  for (const [index, text] of cells.entries()) {
    if (text === "" || [address, amount, tokenColumn].includes(index)) continue;
    const place = `column ${index + 1}`;
    const heading = table.headings[index] ?? "";
    const tokenId = /^\d+$/.test(text) ? findTokenId(`${heading}: ${text}`) : undefined;
    if (tokenId !== undefined || isUnitCell(table, index, text)) {
      if (tokenId === token.id || isPaidUnit(text)) continue;
      throw reject({ place, text }, 'give that column a heading such as "note"');
    }
    if (index === id || index === name) continue;

    const isConflict = (unit: Unit) =>
      !isPaidUnit(unit.text) && !(unit.kind === "currency" && NAME_HEADINGS.test(heading));
    const stated = findNoteUnits(text, network).find((unit) => !isPaidUnit(unit.text));
    if (stated !== undefined) throw reject({ ...stated, place });
    const unit = readUnitCell(text, network);
    if (unit !== undefined) {
      if (isConflict(unit)) mentions.push({ ...unit, place });
    } else if (source === "default" || source === "option") {
      const mentioned = findMentionedUnits(text, cells[amount] ?? "", network).find(isConflict);
      if (mentioned !== undefined)
        throw reject({ ...mentioned, place }, `write ${token.symbol} after the row's amount`);
    }
  }

  const contradiction = mentions.find(({ kind, text, hasOwnColumn }) => {
    if (source === "row") return false;
    if (kind === "token") return !isPaidUnit(text);
    return source === "default" || (source === "option" && !hasOwnColumn);
  });
  if (contradiction !== undefined) throw reject(contradiction);
}

/** Checks a footer or a second header row, which users would otherwise just delete. @throws RowError if it has a unit. */
export function rejectUnitRow({ columns }: Table, row: TableRow, network: TokenSource): void {
  const { address = 0, amount = 0 } = columns;
  if (/\w{40}/.test(row.cells[address] ?? "")) return;
  const inAmount = /^\D+$/.exec(row.cells[amount] ?? "") ?? [];
  const units = [...findUnits(joinCells(row), network).map(({ text }) => text), ...inAmount];
  const unit = units.find((text) => findUnit(text, network)?.id !== 0n);
  if (unit === undefined) return;
  throw new RowError(
    `the row has no address, and contains ${quoteCell(unit)}; if that is the unit of the amounts, convert them to a token, and write that token in their heading`,
  );
}

function isUnitCell({ headings, columns: { amount = 0 } }: Table, index: number, text: string): boolean {
  const heading = fold(headings[index] ?? "");
  const isSymbol = /^\S{1,12}$/.test(text) && /\p{Lu}{2}/u.test(text) && !isLabelWord(text);
  if (heading === "") return index === amount + 1 && isSymbol;
  // A factor of 1 changes nothing, and a number of units is a quantity.
  const isNumber = text === "1" || (heading === "units" && /^[\d.,]+$/.test(text));
  return UNIT_HEADINGS.test(heading) && !isNumber;
}

/** Joins a row's cells so that a label and its value read like `Currency: USD`. */
function joinCells({ cells }: TableRow): string {
  return cells.filter((cell) => cell !== "").join(": ");
}
