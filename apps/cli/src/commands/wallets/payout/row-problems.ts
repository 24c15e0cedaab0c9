import { UserError } from "@mobilecoin-ts/operations";

const MAX_SHOWN = 20;

export const NEVER_CONVERTS = "this command never converts amounts";

/** A problem with a row or a cell. The reader adds the row number. */
export class RowError extends Error {}

/** Returns a user's text in quotes, shortened and without control characters. */
export function quoteCell(text: string): string {
  return `"${(text.length > 40 ? `${text.slice(0, 40)}…` : text).replace(/\p{C}/gu, "?")}"`;
}

/** Returns row numbers as ranges, such as `rows 2-4, 7`. */
export function formatRows(numbers: readonly number[]): string {
  const ranges: { first: number; last: number }[] = [];
  for (const number of numbers) {
    const range = ranges.at(-1);
    if (range?.last === number - 1) range.last = number;
    else ranges.push({ first: number, last: number });
  }
  const text = ranges.map(({ first, last }) => (first === last ? `${first}` : `${first}-${last}`)).join(", ");
  return `${numbers.length === 1 ? "row" : "rows"} ${text}`;
}

/** Throws one UserError that lists the first problems and the others' rows, if there are any. */
export function rejectProblems(problems: readonly string[], advice: string): void {
  if (problems.length === 0) return;
  const rest = problems.slice(MAX_SHOWN);
  const rows = rest.flatMap((problem) => /^row (\d+):/.exec(problem)?.[1] ?? []).map(Number);
  const place = rows.length > 0 ? `, in ${formatRows(rows)}` : "";
  const hidden = rest.length > 0 ? [`and ${rest.length} more problems${place}`] : [];
  throw new UserError([...problems.slice(0, MAX_SHOWN), ...hidden].join("\n"), { advice });
}
