import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "../../.vitepress/pages.ts";
import { buildIndexes } from "./indexes.ts";

test("the lists of commands and guides are current", async () => {
  for (const [page, text] of await buildIndexes())
    expect(readFileSync(join(root, page), "utf8"), `${page} is out of date; run: npm run generate`).toBe(
      text,
    );
});
