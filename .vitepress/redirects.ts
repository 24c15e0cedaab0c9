/** Redirects the URLs of moved pages, which released programs and alerts cite. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { sitePath } from "./pages.ts";

/** The new location of each moved page. Both paths are relative to the repository root. */
export const REDIRECTS: Readonly<Record<string, string>> = {
  "docs/operators/fog-lost-database.md": "docs/operators/fog-recovery.md",
  "docs/operators/fog-lost-host.md": "docs/operators/fog-recovery.md",
  "docs/operators/fog-restore.md": "docs/operators/fog.md#restoring-the-database",
  "docs/operators/kubernetes-stores.md": "docs/operators/kubernetes-upgrades.md#fog-stores",
  "docs/operators/lost-votes.md": "docs/operators/restarts.md#lost-votes",
  "docs/operators/tasks/07-lost-key.md": "docs/operators/deployment-fog.md#recover-from-a-lost-key",
};

/**
 * Writes an HTML file for each moved page into the built site, so that the redirects work on any static host. A
 * redirect keeps the URL's fragment if the new page has that anchor.
 *
 * @throws Error if the site lacks a new location.
 */
export function writeRedirects(outDir: string): void {
  for (const [from, to] of Object.entries(REDIRECTS)) {
    const [page = "", section] = to.split("#");
    const html = readFileSync(join(outDir, findHtmlPath(page)), "utf8");
    const anchors = Array.from(html.matchAll(/<(?:h\d|a) id="([^"]+)"/g), ([, id]) => `#${id}`);
    const fallback = section === undefined ? "" : `#${section}`;
    if (fallback !== "" && !anchors.includes(fallback))
      throw new Error(`${from} redirects to ${to}, which does not exist: update .vitepress/redirects.ts`);

    const file = join(outDir, findHtmlPath(from));
    // A relative URL works under any base path.
    const url = posix.relative(posix.dirname(from), findHtmlPath(page));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, formatRedirect(url, anchors, fallback));
  }
}

function findHtmlPath(page: string): string {
  return sitePath(page).replace(/\.md$/, ".html");
}

function formatRedirect(url: string, anchors: readonly string[], fallback: string): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="robots" content="noindex">
<title>This page has moved</title>
<script>location.replace("${url}" + (${JSON.stringify(anchors)}.includes(location.hash) ? location.hash : "${fallback}"));</script>
<noscript><meta http-equiv="refresh" content="0; url=${url}${fallback}"></noscript>
<p>This page has <a href="${url}${fallback}">moved</a>.</p>
</html>
`;
}
