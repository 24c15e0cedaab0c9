import { globSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const root = fileURLToPath(new URL("..", import.meta.url));

/** The site's Markdown files, relative to the repository root. */
export const PAGES = globSync(
  ["*.md", "{apps,bench,conformance,deploy,docs,examples,packages,simulations}/**/*.md"],
  { cwd: root, exclude: ["**/node_modules"] },
)
  .map((page) => page.replaceAll("\\", "/"))
  .sort();

/** Returns a page's path on the site, where each README is the index of its directory. */
export function sitePath(page: string): string {
  return page.replace(/(^|\/)README\.md$/, "$1index.md");
}
