import { readFileSync } from "node:fs";
import { join, matchesGlob } from "node:path";
import { expect, test } from "vitest";
import { PAGES, root } from "../../.vitepress/pages.ts";

const RELEASE_HISTORY = "{CHANGELOG.md,SECURITY.md,docs/upgrading.md,docs/stored-data.md}";

const read = (page: string) => readFileSync(join(root, page), "utf8");

test("only the pages about release history describe earlier releases", () => {
  const others = PAGES.filter((page) => !matchesGlob(page, RELEASE_HISTORY));
  expect(others.filter((page) => /\breleases?\s+(?:before\s+)?0\.\d/i.test(read(page)))).toEqual([]);
});
