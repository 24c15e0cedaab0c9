/**
 * Describes the problem if `text` starts with a character that is typically pasted from a word processor or web page.
 */
export function describeStrayCharacter(text: string): string | undefined {
  const [character = ""] = text;
  if (text.startsWith("`")) return "unexpected Markdown backtick: remove the lines that contain ```";
  if (/[“”„‟«»＂″]/.test(character))
    return 'unexpected typographic quotation mark: use a straight quotation mark (")';
  if (/[‘’‚‛＇′]/.test(character))
    return 'unexpected typographic apostrophe: use a straight quotation mark (")';
  if (/[\p{Z}\p{Cf}\u0085]/u.test(character) && character !== " ") {
    const code = character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0");
    return `unexpected invisible character (U+${code}), which may look like a space: remove it`;
  }
  return undefined;
}
