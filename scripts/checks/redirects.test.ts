import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { githubSlug } from "../../.vitepress/markdown.ts";
import { PAGES, root } from "../../.vitepress/pages.ts";
import { REDIRECTS, writeRedirects } from "../../.vitepress/redirects.ts";

const MANUAL = "https://example.com/base/docs/operators/";

/** Writes the redirects' destinations with only their headings, which `slugify` turns into anchors. */
function writeDestinations(outDir: string, slugify: (heading: string) => string): void {
  for (const destination of Object.values(REDIRECTS)) {
    const page = destination.replace(/#.*/, "");
    const headings = readFileSync(join(root, page), "utf8").matchAll(/^#+ (.+)$/gm);
    const file = join(outDir, page.replace(/\.md$/, ".html"));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, Array.from(headings, ([, title = ""]) => `<h2 id="${slugify(title)}">`).join(""));
  }
}

/** Runs the redirect of a URL in the operator manual, and returns the URL that it opens. */
function followRedirect(path: string): string {
  using site = mkdtempDisposableSync(join(tmpdir(), "redirects-"));
  writeDestinations(site.path, githubSlug);
  writeRedirects(site.path);

  const html = readFileSync(join(site.path, "docs/operators", path.replace(/#.*/, "")), "utf8");
  const url = new URL(path, MANUAL);
  const location = { hash: url.hash, replace: (target: string) => new URL(target, url).href };
  return runInNewContext(/<script>(.*)<\/script>/.exec(html)?.[1] ?? "", { location });
}

test.each([
  ["fog-lost-database.html", "fog-recovery.html"],
  ["fog-lost-database.html#check-the-database", "fog-recovery.html#check-the-database"],
  ["fog-lost-database.html#promote-a-standby", "fog-recovery.html#promote-a-standby"],
  ["fog-lost-database.html#restore-the-database", "fog-recovery.html#restore-the-database"],
  ["fog-lost-database.html#resume-fog", "fog-recovery.html#resume-fog"],
  ["fog-lost-host.html#replace-one-host", "fog-recovery.html#replace-one-host"],
  [
    "fog-lost-host.html#recover-from-the-loss-of-every-host",
    "fog-recovery.html#recover-from-the-loss-of-every-host",
  ],
  ["fog-restore.html", "fog.html#restoring-the-database"],
  ["fog-restore.html#how-fog-restore-works", "fog.html#restoring-the-database"],
  ["fog-restore.html#a-rejected-state-file", "fog.html#a-rejected-state-file"],
  ["kubernetes-stores.html", "kubernetes-upgrades.html#fog-stores"],
  ["lost-votes.html", "restarts.html#lost-votes"],
  ["lost-votes.html#waive-the-wait", "restarts.html#waive-the-wait"],
  ["tasks/07-lost-key.html", "deployment-fog.html#recover-from-a-lost-key"],
])("%s leads to %s", (from, to) => {
  expect(followRedirect(from)).toBe(MANUAL + to);
});

test("no redirect overwrites a page", () => {
  expect(PAGES.filter((page) => page in REDIRECTS)).toEqual([]);
});

test("the build fails if a redirect's section no longer exists", () => {
  using site = mkdtempDisposableSync(join(tmpdir(), "redirects-"));
  writeDestinations(site.path, () => "renamed");
  expect(() => writeRedirects(site.path)).toThrow("fog.md#restoring-the-database, which does not exist");
});
