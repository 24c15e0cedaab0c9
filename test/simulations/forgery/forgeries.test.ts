import { describe, expect, test } from "vitest";
import { CASES, FORGERIES } from "./catalog.ts";
import { checkForgery } from "./check-forgery.ts";
import { MUTATIONS } from "./mutations.ts";

describe("a validator rejects", () => {
  test.each(Object.keys(FORGERIES))("%s", async (name) => {
    const cases = CASES.filter((entry) => entry.name === name && entry.tier === "unit");
    expect(cases).not.toEqual([]);
    for (const { forgery, variant, isQuick } of cases) {
      expect(await checkForgery(forgery, variant, isQuick)).toEqual([]);
    }
  });
});

test("every verifier mutation has its own name and refers to a forgery", () => {
  expect(new Set(MUTATIONS.map(({ name }) => name)).size).toBe(MUTATIONS.length);
  expect(MUTATIONS.filter(({ forgery }) => !(forgery in FORGERIES))).toEqual([]);
});
