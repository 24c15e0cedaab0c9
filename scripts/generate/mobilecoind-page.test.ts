import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { buildMobilecoindPage, MOBILECOIND_PAGE } from "./mobilecoind-page.ts";

test("the reference of mobilecoind's API is current", () => {
  expect(readFileSync(MOBILECOIND_PAGE, "utf8"), "the page is out of date; run: npm run generate").toBe(
    buildMobilecoindPage(),
  );
});
