import { expect, test } from "vitest";
import { LANDING_PAGE, PAGES, sitePath, UNLISTED_PAGES } from "../../.vitepress/pages.ts";
import { SIDEBARS } from "../../.vitepress/sidebar.ts";
import { addNavigation, listLinks } from "../../.vitepress/theme/navigation.ts";

const { nav, sidebar } = addNavigation({ sidebars: SIDEBARS });
const LISTED_PAGES = PAGES.filter((page) => page !== LANDING_PAGE && !UNLISTED_PAGES.includes(page));

const buildLink = (page: string) => `/${sitePath(page).replace(/(index)?\.md$/, "")}`;

function listActiveEntries(page: string): string[] {
  return nav
    .filter(({ activeMatch = "" }) => new RegExp(activeMatch).test(buildLink(page)))
    .map(({ text }) => text);
}

test("every page is in exactly one sidebar, except the landing page and the indexes by entry point", () => {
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

test("app developers get the tutorial first, and then the guides from the easiest to the hardest", () => {
  const items = SIDEBARS.find(({ text }) => text === "Build an app")?.items ?? [];
  expect(items[0]).toEqual({ text: "Tutorial", link: "/packages/wallet/sdk/" });
  expect(listLinks(items).slice(1, 7)).toEqual(
    ["send", "receive", "history", "react", "chat", "bot"].map((name) => `/docs/sdk/${name}`),
  );
});
