import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { renderGuides } from "./guides.ts";

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const findLinks = (html: string) => Array.from(html.matchAll(/<a href="([^"]+)"/g), ([, href = ""]) => href);
const pages = await renderGuides(read, "files/main.css");

test("renders every guide that the tour links to", () => {
  const links = findLinks(read("apps/tour/src/page/next-steps.tsx")).filter((href) => href !== "/wallet/");
  expect(links).toEqual([...pages.keys()].map((path) => `/${path}`));
  expect(pages.get("guides/run-fog.html")).toContain("<code>mobilecoin fog run\n</code></pre>");
});

test.each([...pages.keys()])("%s links only to pages that a devnet serves", (path) => {
  const base = new URL(path, "http://devnet.test");
  const targets = findLinks(pages.get(path) ?? "")
    .map((href) => new URL(href, base))
    .filter(({ origin }) => origin === base.origin)
    .map(({ pathname }) => pathname.slice(1));
  expect(targets.filter((target) => !pages.has(target))).toEqual([""]);
});
