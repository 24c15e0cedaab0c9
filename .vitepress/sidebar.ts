import { readFileSync } from "node:fs";
import { join, matchesGlob } from "node:path";
import type { DefaultTheme } from "vitepress";
import { LANDING_PAGE, PAGES, root, sitePath } from "./pages.ts";
import { SECTIONS, type Section } from "./sections.ts";
import type { Sidebar } from "./theme/navigation.ts";

/** Returns the pages and patterns of a section and its nested sections, in order. */
function listPatterns({ entries }: Section): string[] {
  return entries.flatMap((entry) => {
    if (typeof entry === "string") return entry;
    return "title" in entry ? listPatterns(entry) : entry[0];
  });
}

/** The pages and patterns that the sidebars name. */
export const PATTERNS = SECTIONS.flatMap(listPatterns);

/** The pages that each entry lists. An entry that names a page takes precedence over any pattern. */
const PAGES_BY_PATTERN = Map.groupBy(
  PAGES.filter((page) => page !== LANDING_PAGE),
  (page) => (PATTERNS.includes(page) ? page : PATTERNS.find((pattern) => matchesGlob(page, pattern))),
);

/** The pages in the order of the sidebars. */
export const ORDERED_PAGES = PATTERNS.flatMap((pattern) => PAGES_BY_PATTERN.get(pattern) ?? []);

/** Returns a page's title, as the sidebar shows it. */
function readHeading(page: string): string {
  const heading = /^# (.+)$/m.exec(readFileSync(join(root, page), "utf8"))?.[1] ?? page;
  return heading.replaceAll("`", "").replace(/^@mobilecoin-ts\/(.+)/, "<code>$1</code>");
}

function buildLinks(pattern: string, label?: string): DefaultTheme.SidebarItem[] {
  return (PAGES_BY_PATTERN.get(pattern) ?? []).map((page) => ({
    text: label ?? readHeading(page),
    link: `/${sitePath(page).replace(/(index)?\.md$/, "")}`,
  }));
}

/** Builds a section's links and groups, and omits empty groups. VitePress expands the group of the current page. */
function buildItems({ entries }: Section): DefaultTheme.SidebarItem[] {
  return entries.flatMap((entry) => {
    if (typeof entry === "string") return buildLinks(entry);
    if (!("title" in entry)) return buildLinks(...entry);
    const items = buildItems(entry);
    return items.length === 0 ? [] : [{ text: entry.title, collapsed: entry.isOpen !== true, items }];
  });
}

export const SIDEBARS: readonly Sidebar[] = SECTIONS.map((section) => ({
  text: section.title,
  isUnlisted: section.isUnlisted === true,
  items: buildItems(section),
}));
