/** The byte order mark, by which spreadsheets recognize UTF-8. */
export const CSV_BOM = "\uFEFF";

/** Formats one line of a CSV file, with its line ending. Pass users' text through `textCell` first. */
export function formatCsvLine(cells: readonly string[], separator = ","): string {
  const quote = (cell: string) =>
    cell.includes(separator) || cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell;
  return `${cells.map(quote).join(separator)}\r\n`;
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
