import type { ComponentType } from "preact";
import type { Pages } from "../navigation/page-table.ts";

/** A group of pages that loads when one of them is opened, or in the background. */
interface PageGroup {
  readonly names: readonly string[];
  readonly load: () => Promise<LoadedGroup>;
}

interface LoadedGroup {
  readonly pages: Pages;
}

/** The page groups. The start page is named `home`. */
const GROUPS: readonly PageGroup[] = [
  { names: ["home", "history"], load: () => import("../home/index.ts") },
  { names: ["pay", "gifts"], load: () => import("../pay/index.ts") },
  { names: ["receive"], load: () => import("../receive/index.ts") },
  { names: ["people"], load: () => import("../contacts/index.ts") },
  { names: ["settings"], load: () => import("../settings/index.ts") },
];

const loaded = new Map<string, ComponentType>();

/** Returns a route's page synchronously if it is already loaded. */
export function loadedPage(name: string): ComponentType | undefined {
  return loaded.get(name);
}

/** Loads a route's page. Returns undefined if there is no such page. */
export async function loadPage(name: string): Promise<ComponentType | undefined> {
  const group = GROUPS.find(({ names }) => names.includes(name));
  if (group === undefined) return undefined;
  const { pages } = await group.load();
  for (const [key, page] of Object.entries(pages)) loaded.set(key, page);
  return loaded.get(name);
}

/** Preloads all pages in sequence, so that each opens instantly and works offline. */
export async function loadAllPages(): Promise<void> {
  for (const { names } of GROUPS) {
    await new Promise((resolve) => setTimeout(resolve, 200));
    await loadPage(names[0]!);
  }
}
