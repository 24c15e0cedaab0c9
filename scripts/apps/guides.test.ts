import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { renderGuides } from "./guides.ts";

const GUIDES = ["guides/tutorial.html", "guides/run-fog.html"];
const ORIGIN = "http://devnet.test";

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url));
const findLinks = (html: string) =>
  Array.from(html.matchAll(/<(?:a href|img src)="([^"]+)"/g), ([, href = ""]) => href);
const files = renderGuides(read, "files/main.css");
const pages = [...files.keys()].filter((path) => path.endsWith(".html"));
const readPage = (path: string) => files.get(path)?.toString() ?? "";

test("renders every guide that the tour links to", () => {
  const links = findLinks(read("apps/tour/src/page/next-steps.tsx").toString());
  expect(links.filter((href) => href !== "/wallet/")).toEqual(GUIDES.map((path) => `/${path}`));
  expect(readPage("guides/run-fog.html")).toContain("<code>mobilecoin fog run\n</code></pre>");
});

test.each(GUIDES)("%s shows no path in place of a link, and no diagram source", (path) => {
  expect(readPage(path)).toContain('<a href="./docs/');
  expect(readPage(path)).not.toMatch(/ in the manual\)|flowchart/);
});

test("no page names another page by its path in place of a link", () => {
  expect(
    pages.filter((path) =>
      /<\/code> in the manual\)|<span title="[^".]*\.md"|href="source:/.test(readPage(path)),
    ),
  ).toEqual([]);
});

test("links to the devnet follow the port that serves the page", () => {
  const links = pages.flatMap((path) => findLinks(readPage(path)));
  expect(links.filter((href) => href.includes("localhost:3100"))).toEqual([]);
  expect(readPage("guides/docs/web-wallet.html")).toContain('<a href="/wallet/">this devnet’s /wallet/</a>');
});

test("every link and image leads to a served file, and every anchor exists", () => {
  const isServed = ({ pathname, hash }: URL) => {
    const path = pathname.slice(1);
    if (hash === "") return path === "" || path === "wallet/" || files.has(path);
    return readPage(path).includes(` id="${decodeURIComponent(hash.slice(1))}"`);
  };
  const broken = pages
    .flatMap((path) => findLinks(readPage(path)).map((href) => new URL(href, `${ORIGIN}/${path}`)))
    .filter((url) => url.origin === ORIGIN && !isServed(url));
  expect(broken.map(String)).toEqual([]);
});

test("no page has an inline style or script, which the security policy would block", () => {
  expect(pages.filter((path) => /<[^<>]* style=|<(style|script)\b/.test(readPage(path)))).toEqual([]);
});
