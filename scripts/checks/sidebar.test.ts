import { expect, test } from "vitest";
import { LANDING_PAGE, MOVED_PAGES, PAGES, sitePath } from "../../.vitepress/pages.ts";
import { SIDEBARS } from "../../.vitepress/sidebar.ts";
import { addNavigation, listLinks } from "../../.vitepress/theme/navigation.ts";

const { nav, sidebar } = addNavigation({ sidebars: SIDEBARS });
const LISTED_PAGES = PAGES.filter((page) => page !== LANDING_PAGE && !MOVED_PAGES.includes(page));

const buildLink = (page: string) => `/${sitePath(page).replace(/(index)?\.md$/, "")}`;

function listActiveEntries(page: string): string[] {
  return nav
    .filter(({ activeMatch = "" }) => new RegExp(activeMatch).test(buildLink(page)))
    .map(({ text }) => text);
}

test("every page is in exactly one sidebar, except the landing page and moved pages", () => {
  const listed = SIDEBARS.flatMap(({ items }) => listLinks(items));
  expect(listed.sort()).toEqual(LISTED_PAGES.map(buildLink).sort());
});

test("every page shows the sidebar that lists it, and highlights only that sidebar's entry", () => {
  for (const page of LISTED_PAGES) {
    const own = SIDEBARS.find(({ items }) => listLinks(items).includes(buildLink(page)));
    expect(sidebar[`/${sitePath(page)}`], page).toBe(own?.items);
    expect(listActiveEntries(page), page).toEqual([own?.text]);
  }
});

test.each([
  ["packages/wallet/sdk/README.md", "Build an app"],
  ["packages/fog/view/README.md", "Contribute"],
  ["docs/internals/adr/0002-curve-kernel.md", "Contribute"],
  ["docs/operators/fog-recovery.md", "Fog"],
])("%s belongs to %s", (page, entry) => {
  expect(listActiveEntries(page)).toEqual([entry]);
});

test("a moved page is recognized, and its destination is not", () => {
  expect(MOVED_PAGES).toContain("docs/operators/fog-lost-database.md");
  expect(MOVED_PAGES).not.toContain("docs/operators/fog-recovery.md");
});
