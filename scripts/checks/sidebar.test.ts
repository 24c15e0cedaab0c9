import type { DefaultTheme } from "vitepress";
import { expect, test } from "vitest";
import { LANDING_PAGE, PAGES, sitePath } from "../../.vitepress/pages.ts";
import { sidebar } from "../../.vitepress/sidebar.ts";

function listLinks(items: readonly DefaultTheme.SidebarItem[]): string[] {
  return items.flatMap((item) => item.link ?? listLinks(item.items ?? []));
}

test("the documentation sidebar lists every page exactly once", () => {
  const listed = listLinks(sidebar).map((link) => `${link.slice(1).replace(/\/$/, "/index")}.md`);
  const pages = PAGES.filter((page) => page !== LANDING_PAGE).map(sitePath);
  expect(listed.sort()).toEqual(pages.sort());
});
