import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LANDING_PAGE, root } from "../../.vitepress/pages.ts";
import { buildLandingPage } from "./landing-page.ts";

const landing = readFileSync(join(root, LANDING_PAGE), "utf8");
const readme = readFileSync(join(root, "README.md"), "utf8");

test("the landing page shows the README's current summary, choices, picture and example", () => {
  expect(landing, `${LANDING_PAGE} is out of date; run: npm run generate`).toBe(
    buildLandingPage(landing, readme),
  );
});

test("a copied link keeps its target", () => {
  const row =
    "| **New** | [a](#limits), [b](docs/overview.md#fog), [c](SECURITY.md), [d](https://example.com/) |";
  expect(buildLandingPage(landing, readme.replace("| **Build an app**", `${row}\n$&`))).toContain(
    "- **New**\n\n  [a](../README.md#limits), [b](overview.md#fog), [c](../SECURITY.md), [d](https://example.com/)\n",
  );
});

test.each(["| I want to", "tour.png", "```js", "This program forgets"])(
  "a README without %s is rejected",
  (part) => {
    expect(() => buildLandingPage(landing, readme.replace(part, ""))).toThrow("README.md: expected");
  },
);

test("a landing page without a part's marker is rejected", () => {
  const damaged = landing.replace("End of the generated picture", "");
  expect(() => buildLandingPage(damaged, readme)).toThrow(
    'followed by "<!-- End of the generated picture. -->"',
  );
});
