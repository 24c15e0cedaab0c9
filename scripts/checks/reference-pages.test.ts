/** Checks the committed API reference. `reference.network.test.ts` checks that it matches the code. */
import { globSync, readFileSync } from "node:fs";
import { join, matchesGlob } from "node:path";
import { expect, test } from "vitest";
import { githubSlug } from "../../.vitepress/markdown.ts";
import { root } from "../../.vitepress/pages.ts";
import { GENERATORS } from "../generate/generators.ts";
import { GENERATED_PAGE_MARKER } from "../reference/markdown.ts";
import { OTHER_ENTRY_POINTS } from "../reference/other-entry-points.ts";
import { ENTRY_POINTS, PAGES } from "../reference/pages.ts";
import { EVERYDAY_CALLS } from "../reference/tasks.ts";
import { reportUndescribed } from "../reference/undescribed.ts";

const directory = join(root, "docs/reference/sdk");
const read = (page: string) => readFileSync(join(directory, page), "utf8");
const listHeadings = (text: string) => Array.from(text.matchAll(/^#+ (.+)$/gm), ([, title = ""]) => title);

test("docs/reference holds only generated pages", () => {
  const patterns = GENERATORS.flatMap(({ files }) => files);
  const isGenerated = (page: string) =>
    patterns.some((pattern) => matchesGlob(page, pattern)) &&
    readFileSync(join(root, page), "utf8").includes(GENERATED_PAGE_MARKER);
  const pages = globSync("docs/reference/**/*.md", { cwd: root });
  expect(pages.length).toBeGreaterThan(50);
  expect(pages.filter((page) => !isGenerated(page))).toEqual([]);
});

test("the contents list every entry point", () => {
  const list = readFileSync(join(root, "test/integration/public-names.txt"), "utf8");
  const isListed = (entry: string) =>
    ENTRY_POINTS.some(({ name }) => name === entry) ||
    OTHER_ENTRY_POINTS.some(([subpath]) => `${entry}/`.startsWith(`${subpath}/`));
  const entries = new Set(list.match(/^[\w/-]+(?=: )/gm));
  expect(entries).toContain("sdk/scan");
  expect([...entries].filter((entry) => !isListed(entry))).toEqual([]);
});

test.each(EVERYDAY_CALLS)(
  "%s() is in an outline, with an example that imports from the client package",
  (name) => {
    const sections = PAGES.flatMap(({ path }) => read(path).split(/^(?=##)/m));
    const section = sections.find((text) => text.startsWith(`## ${name}()\n`));
    const [example] = section?.match(/```tsx?\n[\s\S]*?```/) ?? [];
    expect(example).toContain(`${name.replace(/.*\./, "")}(`);
    expect(example).toContain('from "@mobilecoin-ts/client');
  },
);

test("every public name of the documented entry points has a section", () => {
  const headings = new Set(PAGES.flatMap(({ path }) => listHeadings(read(path))));
  const list = readFileSync(join(root, "test/integration/public-names.txt"), "utf8");
  const names = ENTRY_POINTS.flatMap(
    ({ name }) => list.match(new RegExp(`(?<=^${name}: (?:type )?)\\w+$`, "gm")) ?? [],
  );
  expect(names).toContain("openWallet");
  expect(names.filter((name) => !headings.has(name) && !headings.has(`${name}()`))).toEqual([]);
});

test("a field without a description is reported once, with its location", () => {
  const described = { name: "id", description: "The invoice's id.", location: "invoice.ts:3" };
  const blank = { name: "memo", description: "", location: "invoice.ts:4" };
  const lines = reportUndescribed([
    ["Invoice.", [described, blank]],
    ["InvoiceEvent.", [{ ...blank, name: "invoice.memo" }]],
  ]);
  expect(lines).toEqual(["invoice.ts:4: Invoice.memo has no description"]);
});

test("no table of a parameter's fields is printed twice", () => {
  const tables = PAGES.flatMap(
    ({ path }) => read(path).match(/(?<=^\| Field of [^(\n]*\n.*\n)(\|.*\n){3,}/gm) ?? [],
  )
    // The same link has a different path on each page.
    .map((table) => table.replace(/\]\(.*?\)/g, "]"));
  expect(tables.length).toBeGreaterThan(30);
  expect(tables.filter((table, position) => tables.indexOf(table) < position)).toEqual([]);
});

test("no other heading takes the anchor of a method", () => {
  const hidden = PAGES.flatMap(({ path }) => {
    const headings = listHeadings(read(path));
    const anchors = headings.map(githubSlug);
    return headings.filter(
      (title, index) => /[. ].*\(\)$/.test(title) && anchors.indexOf(githubSlug(title)) < index,
    );
  });
  expect(hidden).toEqual([]);
});
