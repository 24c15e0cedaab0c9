import { globSync } from "node:fs";
import { matchesGlob } from "node:path";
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

const GUIDES = "{README.md,SECURITY.md,docs/*.md,docs/{operators,sdk,wallet-service}/*.md}";

/** Returns a page's path on the site. Apart from the two top-level ones, each README is the index of its directory. */
export function sitePath(page: string): string {
  if (page === LANDING_PAGE) return "index.md";
  if (page === "README.md") return "getting-started.md";
  return page.replace(/\/README\.md$/, "/index.md");
}

/** Returns whether a page is one of the manual's guides, as opposed to its reference or a page for contributors. */
export function isGuide(page: string): boolean {
  return page !== LANDING_PAGE && matchesGlob(page, GUIDES);
}

/** Returns whether a page belongs to the generated reference. */
export function isReference(page: string): boolean {
  return page.startsWith("docs/reference/");
}
