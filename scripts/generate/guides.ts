/** Copies example files into the guides that show them in full. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

const EXCHANGE_GUIDE = "docs/wallet-service/exchange.md";

/** Returns each guide with the examples' current code, keyed by its path. Throws if a guide has no block for a file. */
export function buildGuides(root: string): ReadonlyMap<string, string> {
  const read = (path: string) => readFileSync(join(root, path), "utf8");
  const program = read("examples/exchange/exchange.ts");
  const exchange = replaceSectionBlock(EXCHANGE_GUIDE, read(EXCHANGE_GUIDE), "The program", program);
  return new Map([[EXCHANGE_GUIDE, exchange]]);
}

/**
 * Returns a page's text with `code` in the TypeScript block of the `##` section that has `title`.
 *
 * @throws Error if the page lacks that section, or unless the section has exactly one such block.
 */
export function replaceSectionBlock(page: string, text: string, title: string, code: string): string {
  const sections = text.split(/^(?=## )/m);
  const index = sections.findIndex((section) => section.startsWith(`## ${title}\n`));
  const section = sections[index];
  if (section === undefined) throw new Error(`${page}: expected a section with the title "${title}"`);
  return sections.with(index, replaceBlock(page, section, "```ts\n", code)).join("");
}

/**
 * Returns a page's text with `code` in the block that starts with `opening`.
 *
 * @throws Error unless exactly one block starts that way and is closed.
 */
export function replaceBlock(page: string, text: string, opening: string, code: string): string {
  const [before, ...rests] = text.split(opening);
  const [rest] = rests;
  if (rest === undefined || rests.length > 1)
    throw new Error(
      `${page}: expected one code block that starts with ${JSON.stringify(opening)}, got ${rests.length}`,
    );
  const end = rest.search(/^```$/m);
  if (end === -1)
    throw new Error(`${page}: the code block that starts with ${JSON.stringify(opening)} is not closed`);
  return `${before}${opening}${code}${rest.slice(end)}`;
}
