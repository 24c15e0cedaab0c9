/**
 * Returns a page's text with `content` between the markers of a generated part, such as its "table".
 *
 * @throws Error if the page lacks the part's markers.
 */
export function replaceGeneratedPart(page: string, text: string, part: string, content: string): string {
  const opening = `<!-- This ${part} is generated. To update it, run: npm run generate -->`;
  const closing = `<!-- End of the generated ${part}. -->`;
  const start = text.indexOf(opening);
  const end = text.indexOf(closing);
  if (start === -1 || end < start)
    throw new Error(`${page}: expected "${opening}", followed by "${closing}"`);
  return `${text.slice(0, start)}${opening}\n\n${content}\n\n${text.slice(end)}`;
}
