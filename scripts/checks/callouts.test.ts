import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PAGES, root } from "../../.vitepress/pages.ts";

/** Matches the first line of a callout in any common notation. */
const CALLOUT = /^ *(?:> *\[!|(?:> *)?\*\*(?:Warning|Note|Caution|Important|Tip)[.:]?\*\*|:::).*/gm;

test("every callout is a note or a warning, in the form that both GitHub and the site render", () => {
  const others = PAGES.flatMap((page) => {
    const callouts = readFileSync(join(root, page), "utf8").match(CALLOUT) ?? [];
    return callouts.filter((line) => !/^> \[!(NOTE|WARNING)\]$/.test(line)).map((line) => `${page}: ${line}`);
  });
  expect(others).toEqual([]);
});
