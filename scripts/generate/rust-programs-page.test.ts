import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { buildRustProgramsPage, RUST_PROGRAMS_PAGE } from "./rust-programs-page.ts";

test("the manual lists the reference's current options and deployment settings", () => {
  expect(readFileSync(RUST_PROGRAMS_PAGE, "utf8"), "the page is out of date; run: npm run generate").toBe(
    buildRustProgramsPage(),
  );
});
