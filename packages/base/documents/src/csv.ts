/** The byte order mark, by which spreadsheets recognize UTF-8. */
export const CSV_BOM = "\uFEFF";

/** Formats one line of a CSV file, with its line ending. Pass users' text through `textCell` first. */
export function formatCsvLine(cells: readonly string[], separator = ","): string {
  const quote = (cell: string) =>
    cell.includes(separator) || cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell;
  return `${cells.map(quote).join(separator)}\r\n`;
}

/** Formats an amount in smallest units as an exact decimal without trailing zeros. */
export function formatDecimal(value: bigint, { decimals }: { readonly decimals: number }): string {
  const digits = String(value < 0n ? -value : value).padStart(decimals + 1, "0");
  const point = digits.length - decimals;
  const fraction = digits.slice(point).replace(/0+$/, "");
  return `${value < 0n ? "-" : ""}${digits.slice(0, point)}${fraction && `.${fraction}`}`;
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
