/** Searches the site's pages with the site's Markdown and search options. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import MiniSearch from "minisearch";
import { createMarkdownRenderer } from "vitepress";
import { beforeAll, expect, test } from "vitest";
import config from "../../.vitepress/config.ts";
import { PAGES, root, sitePath } from "../../.vitepress/pages.ts";
import { type IndexedSection, SEARCH_OPTIONS } from "../../.vitepress/search.ts";

const GUIDE = /^\/(docs\/sdk\/[\w-]+\.html|packages\/wallet\/sdk\/)#/;

/** Returns options whose functions are rebuilt from their source, as they are in the browser. */
function copyToBrowser<Options extends object>(options: Options): Options {
  const entries = Object.entries(options).map(([key, value]) => [
    key,
    typeof value === "function" ? runInNewContext(`(${value})`) : value,
  ]);
  return { ...options, ...Object.fromEntries(entries) };
}

// VitePress does not export its indexer. The defaults here and `splitSections` follow it.
const index = new MiniSearch<IndexedSection>({
  storeFields: ["title", "titles"],
  searchOptions: {
    boost: { title: 4, text: 2, titles: 1 },
    ...copyToBrowser(SEARCH_OPTIONS.miniSearch.searchOptions),
  },
  ...copyToBrowser(SEARCH_OPTIONS.miniSearch.options),
});
const sections: IndexedSection[] = [];

const buildUrl = (page: string) =>
  `/${sitePath(page)
    .replace(/(^|\/)index\.md$/, "$1")
    .replace(/\.md$/, ".html")}`;

function splitSections(url: string, html: string): IndexedSection[] {
  const removeTags = (text: string) => text.replace(/<[^>]*>/g, "");
  const parents: string[] = [];
  const matches = html.matchAll(
    /<h(\d) id="(.*?)".*?>(.*?)<a class="header-anchor".*?<\/h\1>([\s\S]*?)(?=<h\d id=|$)/g,
  );
  return Array.from(matches, ([, level, anchor, heading = "", content = ""]) => {
    const title = removeTags(heading).trim();
    parents.length = Number(level) - 1;
    const titles = parents.filter(Boolean);
    parents.push(title);
    return { id: `${url}#${anchor}`, title, titles, text: removeTags(content) };
  });
}

beforeAll(async () => {
  // Syntax highlighting is slow, and does not change the text.
  const md = await createMarkdownRenderer(root, { ...config.markdown, highlight: () => "" });
  for (const page of PAGES) {
    const path = join(root, page);
    const html = md.render(readFileSync(path, "utf8"), { path, relativePath: page, cleanUrls: false });
    sections.push(...splitSections(buildUrl(page), html));
  }
  index.addAll(sections);
}, 60_000);

test("the site uses these options", () => {
  expect(config.themeConfig?.search?.options).toBe(SEARCH_OPTIONS);
});

test.each(["idempotency key", "send payment", "balance", "Balance", "receive", "history", "gift", "react"])(
  "%j finds a guide first",
  (query) => {
    expect(index.search(query)[0]?.id).toMatch(GUIDE);
  },
);

test.each([
  ["maxSpendable", "wallet.maxSpendable()"],
  ["MaxSpendable", "MaxSpendable"],
  ["generatemnemonic", "generateMnemonic()"],
  ["createIdempotencyKey", "createIdempotencyKey()"],
  ["wallet.pay", "wallet.pay()"],
  ["history()", "wallet.history()"],
])("%j finds the reference entry of %s first", (query, title) => {
  expect(index.search(query)[0]).toMatchObject({
    id: expect.stringContaining("/docs/reference/sdk/"),
    title,
  });
});

test.each([
  ["InsufficientFunds", "errors.html"],
  ["maxFee", "tasks/"],
  ["idempotencyKey", "tasks/"],
  ["idempotency_key", "service/"],
])("the field or error code %j finds the reference first", (query, path) => {
  expect(index.search(query)[0]?.id).toContain(`/docs/reference/sdk/${path}`);
});

test("every compound name in the API reference finds its entry first", () => {
  const entries = sections.filter(
    ({ id, title }) => id.startsWith("/docs/reference/sdk/") && /^\w+[A-Z._][\w.]+(\(\))?$/.test(title),
  );
  expect(entries.length).toBeGreaterThan(300);
  const missed = entries.flatMap(({ title }) => {
    const name = title.replace("()", "");
    const [first] = index.search(name);
    const isFound =
      first?.id.startsWith("/docs/reference/sdk/") && first.title.toLowerCase().includes(name.toLowerCase());
    return isFound ? [] : [`${name}: ${first?.id}`];
  });
  expect(missed).toEqual([]);
});

test("every page's title finds that page first, in any case", () => {
  const missed = PAGES.flatMap((page) => {
    const title = /^# (.+)$/m.exec(readFileSync(join(root, page), "utf8"))?.[1]?.replaceAll("`", "") ?? "";
    return [title, ` ${title.toLowerCase()} `].flatMap((query) => {
      const [first] = index.search(query);
      return first?.id.startsWith(`${buildUrl(page)}#`) ? [] : [`${page}: "${query}" finds ${first?.id}`];
    });
  });
  expect(missed).toEqual([]);
}, 120_000);

test("an API page's title finds it without the suffix, after a guide with that title", () => {
  expect(index.search("Open a wallet")[0]?.title).toBe("Open a wallet (API)");
  const titles = index.search("Send payments").map(({ title }) => title);
  expect(titles.slice(0, 2)).toEqual(["Send payments", "Send payments (API)"]);
});
