import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { buildHttpPages } from "./http-pages.ts";

const root = join(import.meta.dirname, "../..");

test("the HTTP references match the OpenAPI documents", () => {
  for (const [page, text] of buildHttpPages())
    expect(readFileSync(join(root, page), "utf8"), `${page} is out of date; run: npm run generate`).toBe(
      text,
    );
});
