import { UserError } from "@mobilecoin-ts/operations";

/**
 * Removes the characters that editors, shells and secret stores add around a passphrase: a BOM, blank lines, the final
 * line break and carriage returns. Spaces on the same line as the passphrase are kept, because they may be part of it.
 */
export function normalizePassphrase(text: string): string {
  const lines = text.replace(/^\uFEFF+/, "").split(/\r\n|\r|\n/);
  const hasText = (line: string) => line.trim() !== "";
  return lines.slice(lines.findIndex(hasText), lines.findLastIndex(hasText) + 1).join("\n");
}

/**
 * Returns an API key with surrounding whitespace removed, because an HTTP header cannot carry it. Returns undefined if
 * the value is unset or empty.
 *
 * @param name The variable or option, for error messages.
 * @throws UserError if the key cannot be sent in an HTTP header.
 */
export function normalizeApiKey(text: string | undefined, name: string): string | undefined {
  if (text === undefined || text === "") return undefined;
  const key = text.trim();
  if (key !== "" && !/\p{Cc}/u.test(key)) return key;
  throw new UserError(`${name} ${key === "" ? "is blank" : "contains a line break or a control character"}`, {
    advice: "set it to one line of text, or unset it",
  });
}
