import { readFileSync } from "node:fs";
import { join, matchesGlob } from "node:path";
import type { DefaultTheme } from "vitepress";
import { PAGES, root, sitePath } from "./pages.ts";

/** The sidebar's sections. A page appears under the first pattern that matches it. */
const SECTIONS: Readonly<Record<string, readonly string[]>> = {
  Introduction: [
    "README.md",
    "docs/overview.md",
    "docs/fog-privacy.md",
    "docs/glossary.md",
    "bench/README.md",
  ],
  SDK: ["packages/wallet/sdk/README.md", "docs/sdk/*.md", "examples/**"],
  "API reference": ["docs/sdk/api/**"],
  Operators: ["docs/operators/*.md", "docs/web-apps.md"],
  "Operator tasks": ["docs/operators/**"],
  "Wallet service": ["docs/wallet-service/**"],
  Protocol: ["docs/protocol/**"],
  Internals: ["docs/*.md"],
  "Design decisions": ["docs/adr/**"],
  Packages: ["packages/**", "apps/**"],
  Project: ["**"],
};

const unlisted = new Set(PAGES);

/** Removes the matching pages from `unlisted` and returns them, READMEs first. */
function take(pattern: string): string[] {
  const pages = [...unlisted].filter((page) => matchesGlob(page, pattern));
  for (const page of pages) unlisted.delete(page);
  return pages.sort((a, b) => Number(b.endsWith("README.md")) - Number(a.endsWith("README.md")));
}

function itemFor(page: string): DefaultTheme.SidebarItem {
  const title = /^# (.+)$/m.exec(readFileSync(join(root, page), "utf8"))?.[1] ?? page;
  return {
    text: title.replaceAll("`", "").replace("@mobilecoin-ts/", ""),
    link: `/${sitePath(page).replace(/(index)?\.md$/, "")}`,
  };
}

export const sidebar = Object.entries(SECTIONS).map(([text, patterns], index) => ({
  text,
  collapsed: index > 1,
  items: patterns.flatMap(take).map(itemFor),
}));
