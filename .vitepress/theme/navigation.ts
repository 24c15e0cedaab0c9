import type { DefaultTheme } from "vitepress";

/** A sidebar, which has an entry in the top navigation unless it is unlisted. */
export interface Sidebar {
  readonly text: string;
  readonly isUnlisted: boolean;
  readonly items: DefaultTheme.SidebarItem[];
}

export interface ThemeConfig extends DefaultTheme.Config {
  readonly sidebars: readonly Sidebar[];
}

/**
 * Returns the configuration with the top navigation and each page's sidebar. VitePress selects both by path, but a
 * directory's pages belong to different sidebars, so each page needs its own key. The theme adds them when it starts,
 * because the configuration is copied into every HTML file.
 */
export function addNavigation(config: ThemeConfig) {
  const nav: DefaultTheme.NavItemWithLink[] = [];
  const sidebar: Record<string, DefaultTheme.SidebarItem[]> = {};
  for (const { text, isUnlisted, items } of config.sidebars) {
    const links = listLinks(items);
    if (!isUnlisted) nav.push({ text, link: links[0]!, activeMatch: `^(${links.join("|")})$` });
    for (const link of links) sidebar[`${link.replace(/\/$/, "/index")}.md`] = items;
  }
  return { ...config, nav, sidebar };
}

/** Returns the links of a sidebar and its groups, in order. */
export function listLinks(items: readonly DefaultTheme.SidebarItem[]): string[] {
  return items.flatMap((item) => item.link ?? listLinks(item.items ?? []));
}
