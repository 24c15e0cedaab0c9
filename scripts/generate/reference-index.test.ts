import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { buildReferenceIndex, REFERENCE_INDEX } from "./reference-index.ts";

const index = buildReferenceIndex();

test("the committed page is current", () => {
  expect(readFileSync(REFERENCE_INDEX, "utf8"), "run: npm run generate").toBe(index);
});

test("the page links to every part of the reference", () => {
  const parts = globSync(["*.md", "*/README.md"], {
    cwd: new URL(".", REFERENCE_INDEX),
    exclude: ["README.md"],
  });
  expect(parts).toContain("http.md");
  expect(parts.filter((part) => !index.includes(`](${part.replaceAll("\\", "/")})`))).toEqual([]);
});
