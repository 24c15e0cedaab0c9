import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { buildGuides, replaceBlock } from "./guides.ts";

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

test.each([
  ["Text\n", "got 0"],
  ["```ts\na\n```\n```ts\nb\n```\n", "got 2"],
  ["```ts\na\n", "is not closed"],
])("the page %j is rejected", (text, message) => {
  expect(() => replaceBlock("a.md", text, "```ts\n", "new\n")).toThrow(message);
});
