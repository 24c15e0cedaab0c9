import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { githubSlug } from "../../../.vitepress/markdown.ts";
import { EXCUSED_FLAGS, EXCUSED_PROGRAMS, EXCUSED_ROUTES } from "./excused.ts";

test("every excuse names an upgrade step in the changelog's newest entry", () => {
  const changelog = readFileSync(join(import.meta.dirname, "../../../CHANGELOG.md"), "utf8");
  const [, newest = ""] = changelog.split(/^## /m);
  const upgrade = newest.split(/^### /m).find((section) => section.startsWith("Upgrade to ")) ?? "";
  const anchors = Array.from(upgrade.matchAll(/^#### (.+)$/gm), ([, title = ""]) => githubSlug(title));
  const steps = [EXCUSED_FLAGS, EXCUSED_PROGRAMS, EXCUSED_ROUTES].flatMap((list) => Object.values(list));
  expect(anchors).toEqual(expect.arrayContaining(steps));
});
