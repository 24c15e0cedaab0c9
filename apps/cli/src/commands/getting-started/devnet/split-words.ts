import { UserError } from "@mobilecoin-ts/operations";

/**
 * Splits a prompt line into words as a shell does: whitespace separates words, and single or double quotes group them.
 * An unquoted `#` that stands alone starts a comment.
 */
export function splitWords(line: string): string[] {
  const words: string[] = [];
  for (const match of line.matchAll(/"([^"]*)"|'([^']*)'|(["'])|([^\s"']+)/g)) {
    if (match[3] !== undefined) throw new UserError(`unclosed quotation mark: ${match[3]}`);
    if (match[4] === "#") break;
    words.push(match[1] ?? match[2] ?? match[4] ?? "");
  }
  return words;
}
