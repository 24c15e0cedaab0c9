import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { buildFlagsPage, FLAGS_PAGE } from "./flags-page.ts";

test("the manual lists the reference's current options and deployment settings", () => {
  expect(readFileSync(FLAGS_PAGE, "utf8"), "the page is out of date; run: npm run generate").toBe(
    buildFlagsPage(),
  );
});
