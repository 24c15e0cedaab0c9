import { CliError } from "../../core/cli-error.ts";

const MAX_SHOWN = 20;

/** A problem with a row or a cell. The reader adds the row number. */
export class RowError extends Error {}

/** Returns a user's text in quotes, shortened and without control characters. */
export function quoteCell(text: string): string {
  return `"${(text.length > 40 ? `${text.slice(0, 40)}…` : text).replace(/\p{C}/gu, "?")}"`;
}

/** Throws one CliError that lists the first problems, if there are any. */
export function rejectProblems(problems: readonly string[], advice: string): void {
  if (problems.length === 0) return;
  const hidden = problems.length > MAX_SHOWN ? [`and ${problems.length - MAX_SHOWN} more problems`] : [];
  throw new CliError([...problems.slice(0, MAX_SHOWN), ...hidden].join("\n"), { advice });
}
