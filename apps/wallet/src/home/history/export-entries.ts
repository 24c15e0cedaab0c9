import {
  CSV_BOM,
  formatCsvAmount,
  formatCsvLine,
  formatDecimal,
  formatTimeCells,
  type NumberFormat,
} from "@mobilecoin-ts/documents/internal";
import { textCell } from "@mobilecoin-ts/documents/spreadsheet";
import type { Token } from "@mobilecoin-ts/ui/format";
import { addressHashOf, splitByToken, timeOf } from "../../activity/entry-facts.ts";
import type { EntryText } from "../../activity/entry-title.ts";
import type { HistoryEntry } from "../../session/session.ts";

interface CsvLabels {
  /** The column headings, in order: date, time, type, counterparty, note, amount, fee, token, exact amount, block. */
  readonly columns: readonly string[];
  readonly categories: Readonly<Record<HistoryEntry["category"], string>>;
}

export interface ExportOptions {
  readonly tokenOf: (id: bigint) => Token;
  readonly describe: (entry: HistoryEntry) => EntryText;
}

export interface CsvOptions extends ExportOptions {
  readonly numbers: NumberFormat;
  readonly labels: CsvLabels;
}

/** The values of the JSON field `what`, which other software depends on. The field `category` is more specific. */
const JSON_TYPES: Readonly<Record<Exclude<HistoryEntry["category"], "incomplete">, string>> = {
  received: "received",
  sent: "paid",
  selfTransfer: "fee",
  merged: "merged",
  giftCreated: "gift",
  giftClaimed: "paid",
  giftCanceled: "giftBack",
  giftReceived: "giftTaken",
  swapped: "swap",
  offerCanceled: "swap",
  paymentCanceled: "fee",
  fee: "fee",
};

/**
 * Formats the history as CSV that Excel, LibreOffice and Google Sheets all read the same way. Amounts and fees are
 * numbers that sum to the balance. Spreadsheets round numbers to 15 digits, so the exact amount is also included as
 * text.
 */
export function entriesToCsv(entries: readonly HistoryEntry[], options: CsvOptions): string {
  const { tokenOf, describe, numbers, labels } = options;
  const number = (value: bigint, token: Token) => formatCsvAmount(value, token, numbers);
  const rows = entries.flatMap(splitByToken).map((entry) => {
    const token = tokenOf(entry.tokenId);
    const { change } = entry;
    const { name, note } = describe(entry);
    return [
      ...formatTimeCells(timeOf(entry)),
      labels.categories[entry.category],
      textCell(name ?? ""),
      textCell(note ?? ""),
      number(change, token),
      number(-entry.fee, token),
      textCell(token.symbol),
      // The unit stops spreadsheets from parsing this as a number and rounding it.
      textCell(`${number(change < 0n ? -change : change, token)} ${token.symbol}`),
      String(entry.blockIndex),
    ];
  });
  return CSV_BOM + [labels.columns, ...rows].map((cells) => formatCsvLine(cells, numbers)).join("");
}

/** Formats the history as JSON, with amounts as exact decimal strings. */
export function entriesToJson(
  entries: readonly HistoryEntry[],
  { tokenOf, describe }: ExportOptions,
): string {
  const records = entries.flatMap(splitByToken).map((entry) => {
    const token = tokenOf(entry.tokenId);
    const moment = timeOf(entry);
    const { name, note } = describe(entry);
    return {
      id: entry.positions[0],
      time: moment === undefined ? null : new Date(moment).toISOString(),
      what: entry.category === "incomplete" ? JSON_TYPES[entry.kind] : JSON_TYPES[entry.category],
      category: entry.category,
      amount: formatDecimal(entry.change, token),
      fee: formatDecimal(entry.fee, token),
      token: token.symbol,
      tokenId: String(entry.tokenId),
      block: String(entry.blockIndex),
      name: name ?? null,
      addressHash: addressHashOf(entry) ?? null,
      note: note ?? null,
    };
  });
  return `${JSON.stringify(records, undefined, 2)}\n`;
}
