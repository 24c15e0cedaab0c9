import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { buildGuides, replaceBlock, replaceSectionBlock } from "./guides.ts";

const root = join(import.meta.dirname, "../..");

test("the guides show the examples' current code", () => {
  for (const [page, text] of buildGuides(root))
    expect(readFileSync(join(root, page), "utf8"), `${page} is out of date; run: npm run generate`).toBe(
      text,
    );
});

test("only the selected block is replaced, and the code is copied literally", () => {
  const build = (code: string) => `Text\n\`\`\`ts\n${code}\`\`\`\nMore\n\`\`\`sh\nls\n\`\`\`\n`;
  expect(replaceBlock("a.md", build("old\n"), "```ts\n", "$& $1\n")).toBe(build("$& $1\n"));
});

test("the blocks of other sections are kept, and a missing section is rejected", () => {
  const build = (code: string) => `## A\n\`\`\`ts\n${code}\`\`\`\n## B\n\`\`\`ts\nother\n\`\`\`\n`;
  expect(replaceSectionBlock("a.md", build("old\n"), "A", "new\n")).toBe(build("new\n"));
  expect(() => replaceSectionBlock("a.md", build("old\n"), "C", "new\n")).toThrow('title "C"');
});

test.each([
  ["Text\n", "got 0"],
  ["```ts\na\n```\n```ts\nb\n```\n", "got 2"],
  ["```ts\na\n", "is not closed"],
])("the page %j is rejected", (text, message) => {
  expect(() => replaceBlock("a.md", text, "```ts\n", "new\n")).toThrow(message);
});
