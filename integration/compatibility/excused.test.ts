import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { githubSlug } from "../../.vitepress/markdown.ts";
import { EXCUSED_PROGRAMS, EXCUSED_ROUTES } from "./excused.ts";

test("every excuse names an upgrade step", () => {
  const guide = readFileSync(join(import.meta.dirname, "../../docs/upgrading.md"), "utf8");
  const anchors = Array.from(guide.matchAll(/^#+ (.+)$/gm), ([, title = ""]) => githubSlug(title));
  expect(anchors).toEqual(expect.arrayContaining(Object.values({ ...EXCUSED_PROGRAMS, ...EXCUSED_ROUTES })));
});
