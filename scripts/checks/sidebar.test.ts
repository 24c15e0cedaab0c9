import { expect, test } from "vitest";
import { LANDING_PAGE, PAGES, sitePath } from "../../.vitepress/pages.ts";
import { PATTERNS, SIDEBARS } from "../../.vitepress/sidebar.ts";
import { addNavigation, listLinks } from "../../.vitepress/theme/navigation.ts";

const { nav, sidebar } = addNavigation({ sidebars: SIDEBARS });
const LISTED_PAGES = PAGES.filter((page) => page !== LANDING_PAGE);

const buildLink = (page: string) => `/${sitePath(page).replace(/(index)?\.md$/, "")}`;

function listActiveEntries(page: string): string[] {
  return nav
    .filter(({ activeMatch = "" }) => new RegExp(activeMatch).test(buildLink(page)))
    .map(({ text }) => text);
}

test("every page is in exactly one sidebar, except the landing page", () => {
  const listed = SIDEBARS.flatMap(({ items }) => listLinks(items));
  expect(listed.sort()).toEqual(LISTED_PAGES.map(buildLink).sort());
});

test("every page that a sidebar names exists", () => {
  expect(PATTERNS.filter((entry) => !entry.includes("*") && !PAGES.includes(entry))).toEqual([]);
});

test("the Fog manual has three parts", () => {
  const parts = SIDEBARS.find(({ text }) => text === "Fog")?.items.map(({ text }) => text);
  expect(parts).toEqual(["Overview", "Tasks", "Errors and alerts"]);
});

test("every page shows the sidebar that lists it, and highlights only that sidebar's entry", () => {
  for (const page of LISTED_PAGES) {
    const own = SIDEBARS.find(({ items }) => listLinks(items).includes(buildLink(page)));
    expect(sidebar[`/${sitePath(page)}`], page).toBe(own?.items);
    expect(listActiveEntries(page), page).toEqual(own?.isUnlisted ? [] : [own?.text]);
  }
});

test.each([
  ["docs/sdk/tutorial.md", "Build an app"],
  ["docs/reference/http.md", "Reference"],
  ["docs/reference/fog-alerts.md", "Fog"],
  ["docs/operators/fog-recovery.md", "Fog"],
  ["docs/install.md", "Start"],
  ["docs/wallet-service/operate.md", "Accept payments"],
  ["docs/command-line.md", "Wallets"],
  ["docs/operators/kubernetes.md", "Operate"],
  ["docs/stored-data.md", "Upgrade"],
])("%s belongs to %s", (page, entry) => {
  expect(listActiveEntries(page)).toEqual([entry]);
});

test("the manual's navigation has every guide and reference page, and none of the protocol or the internals", () => {
  const unlisted = LISTED_PAGES.filter(
    (page) => page.startsWith("docs/") && listActiveEntries(page).length === 0,
  );
  expect(unlisted).toEqual(PAGES.filter((page) => /^docs\/(internals|protocol)\//.test(page)));
});

test("app developers get the tutorial first, and then the guides from the easiest to the hardest", () => {
  const items = SIDEBARS.find(({ text }) => text === "Build an app")?.items ?? [];
  expect(items[0]).toEqual({ text: "Tutorial", link: "/docs/sdk/tutorial" });
  expect(listLinks(items).slice(1, 7)).toEqual(
    ["send", "receive", "history", "react", "devnet", "release"].map((name) => `/docs/sdk/${name}`),
  );
});
