import { readFileSync } from "node:fs";
import { MAX_OUTPUT_CAPACITY } from "@mobilecoin-ts/fog-ledger/internal";
import { listMapMemories } from "@mobilecoin-ts/oblivious";
import { expect, test } from "vitest";
import { findUnstripedCapacity } from "../../../packages/fog/shards/src/server/stripe-advice.ts";
import { RECORD_ENTRY } from "../../../packages/fog/view/src/server/view-server.ts";
import { buildSizingPage, SIZING_PAGE } from "./page.ts";

const page = readFileSync(SIZING_PAGE, "utf8");

test("the Fog sizing table is current", () => {
  expect(page, "the page is out of date; run: npm run generate").toBe(buildSizingPage());
});

test("the page states the largest partition that the map accepts", () => {
  const capacity = 1e6 * Number(/at most about (\d+) million/.exec(page)?.[1]);
  expect(listMapMemories({ ...RECORD_ENTRY, capacity })).not.toEqual([]);
  expect(() => listMapMemories({ ...RECORD_ENTRY, capacity: capacity + 1e6 })).toThrow("not enough memory");
});

test("the page states the largest output map, and the largest partition without stripes", () => {
  expect(page).toContain(`at most ${MAX_OUTPUT_CAPACITY / 1e6} million outputs`);
  expect(page).toContain(`more than ${findUnstripedCapacity(RECORD_ENTRY, 1) / 1e6} million records`);
});
