import { globSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const root = fileURLToPath(new URL("..", import.meta.url));

/** The site's Markdown files, relative to the repository root. */
export const PAGES = globSync(
  [
    "*.md",
    "{apps,bench,deploy,docs,examples,packages}/**/*.md",
    "test/{conformance,simulations,testkit}/**/*.md",
  ],
  { cwd: root, exclude: ["**/node_modules"] },
)
  .map((page) => page.replaceAll("\\", "/"))
  .sort();

/** The page that the site shows at its root. */
export const LANDING_PAGE = "docs/README.md";

/** Returns a page's path on the site. Apart from the two top-level ones, each README is the index of its directory. */
export function sitePath(page: string): string {
  if (page === LANDING_PAGE) return "index.md";
  if (page === "README.md") return "getting-started.md";
  return page.replace(/\/README\.md$/, "/index.md");
}
