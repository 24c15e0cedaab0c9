import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { githubSlug } from "../../../.vitepress/markdown.ts";
import { EXCUSED_FLAGS, EXCUSED_PROGRAMS, EXCUSED_ROUTES } from "./excused.ts";

test("every excuse names an upgrade step", () => {
  const guide = readFileSync(join(import.meta.dirname, "../../../docs/upgrading.md"), "utf8");
  const anchors = Array.from(guide.matchAll(/^#+ (.+)$/gm), ([, title = ""]) => githubSlug(title));
  const steps = [EXCUSED_FLAGS, EXCUSED_PROGRAMS, EXCUSED_ROUTES].flatMap((list) => Object.values(list));
  expect(anchors).toEqual(expect.arrayContaining(steps));
});
