/** Removes ANSI color codes, which end up in text when a command's output is redirected to a file. */
export function withoutColours(text: string): string {
  return text.replace(/\p{Cc}\[[0-9;]*m/gu, "");
}

/**
 * Cleans up a pasted code or address by removing everything that email clients, messaging apps and terminals insert:
 * whitespace, line breaks, color codes and invisible characters. Also converts full-width letters to their ASCII
 * equivalents.
 */
export function withoutBlanks(text: string): string {
  return withoutColours(text)
    .normalize("NFKC")
    .replace(/[\s\p{Z}\p{Cc}\p{Cf}]/gu, "");
}
