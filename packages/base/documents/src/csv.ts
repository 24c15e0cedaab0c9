import { formatDecimal } from "./decimal.ts";

/**
 * A spreadsheet's number format: `point` is 1234.5 with comma-separated cells, and `comma` is 1234,5 with
 * semicolon-separated cells.
 */
export type NumberFormat = "point" | "comma";

/** The byte order mark, by which spreadsheets recognize UTF-8. */
export const CSV_BOM = "\uFEFF";

/** Formats one line of a CSV file, with its line ending. Pass users' text through `textCell` first. */
export function formatCsvLine(cells: readonly string[], numbers: NumberFormat): string {
  const separator = numbers === "point" ? "," : ";";
  const quote = (cell: string) =>
    cell.includes(separator) || cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell;
  return `${cells.map(quote).join(separator)}\r\n`;
}

/** Formats an amount in smallest units as an exact decimal, without thousands separators. */
export function formatCsvAmount(
  value: bigint,
  unit: { readonly decimals: number },
  numbers: NumberFormat,
): string {
  const text = formatDecimal(value, unit);
  return numbers === "point" ? text : text.replace(".", ",");
}

/**
 * Returns the UTC date and time, such as `2026-12-20` and `15:04:00`. All spreadsheets parse the first as a date, but
 * LibreOffice treats a combined cell as text. Both cells are empty if the time is unknown or invalid.
 */
export function formatTimeCells(milliseconds = Number.NaN): readonly [date: string, time: string] {
  const date = new Date(milliseconds);
  const text = Number.isNaN(date.getTime()) ? "" : date.toISOString();
  return [text.slice(0, 10), text.slice(11, 19)];
}
