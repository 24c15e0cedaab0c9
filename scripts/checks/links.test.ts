import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { githubSlug } from "../../.vitepress/markdown.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const PAGES = [
  "*.md",
  "docs/**/*.md",
  "apps/*/*.md",
  "packages/*/*.md",
  "packages/*/*/*.md",
  "{bench,conformance,integration,scripts,simulations,testkit}/{*,*/*}.md",
];

/** Returns a page's explicit anchors and those of its headings. Duplicate headings get a numeric suffix. */
function anchorsOf(page: string): ReadonlySet<string> {
  const seen = new Map<string, number>();
  const anchors = [...page.matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) => {
    const anchor = githubSlug(heading);
    const count = seen.get(anchor) ?? 0;
    seen.set(anchor, count + 1);
    return count === 0 ? anchor : `${anchor}-${count}`;
  });
  return new Set([...anchors, ...Array.from(page.matchAll(/<a id="(.+?)">/g), ([, id = ""]) => id)]);
}

test("links between pages resolve", () => {
  const pages = globSync(PAGES, { cwd: root });
  expect(pages.length).toBeGreaterThan(20);
  const broken = pages.flatMap((page) => {
    const text = readFileSync(join(root, page), "utf8").replace(/```[\s\S]*?```|`[^`\n]*`/g, "");
    return [...text.matchAll(/\]\((?!https?:|mailto:)([^()#\s]*)(?:#([^)\s]+))?\)/g)].flatMap(
      ([link, path = "", anchor]) => {
        const target = path === "" ? join(root, page) : join(root, dirname(page), path);
        if (!existsSync(target)) return [`${page}: ${link}`];
        if (anchor === undefined) return [];
        return anchorsOf(readFileSync(target, "utf8")).has(anchor) ? [] : [`${page}: ${link}`];
      },
    );
  });
  expect(broken).toEqual([]);
});
