/** Builds the site's search index with Pagefind. `theme/search-results.ts` queries it. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { close, createIndex } from "pagefind";
import type { Plugin } from "vitepress";
import { renderGuide } from "../scripts/apps/guide-markdown.ts";
import { isGuide, isReference, root, sitePath } from "./pages.ts";
import { ORDERED_PAGES } from "./sidebar.ts";
import { SEARCH_DIRECTORY } from "./theme/search-results.ts";

/** A possible result: a page, or one entry of the reference. */
interface SearchRecord {
  readonly url: string;
  readonly html: string;
  /** Pagefind's filters, such as `kind:guide`. */
  readonly filters: readonly string[];
}

/** Matches a name that is not also an ordinary word, such as `openWallet`, `wallet.pay()`, `max_fee` or `--yes`. */
const API_NAME = /^[\w-][\w.-]*[A-Z._(-][\w.()-]*$/;

/** Writes the index into a built site. */
export async function writeSearchIndex(site: string): Promise<void> {
  for (const [path, content] of await buildSearchIndex()) {
    const file = join(site, SEARCH_DIRECTORY, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
}

/** Returns a Vite plugin with which the development server serves an index of the pages as they were at its start. */
export function serveSearchIndex(): Plugin {
  return {
    name: "search-index",
    async configureServer({ config, middlewares }) {
      const files = await buildSearchIndex();
      middlewares.use(config.base + SEARCH_DIRECTORY, (request, response, next) => {
        const path = (request.url ?? "").slice(1).replace(/\?.*/, "");
        const content = files.get(path);
        if (content === undefined) return next();
        if (path.endsWith(".js")) response.setHeader("Content-Type", "text/javascript");
        response.end(content);
      });
    },
  };
}

/** Returns the index's files, by their paths in its directory. @throws Error if Pagefind fails. */
async function buildSearchIndex(): Promise<ReadonlyMap<string, Uint8Array>> {
  const records = ORDERED_PAGES.flatMap(listRecords);
  // The excluded text stands in for a diagram.
  const { index, errors } = await createIndex({ forceLanguage: "en", excludeSelectors: [".quiet"] });
  try {
    if (index === undefined) throw new Error(`cannot create the search index: ${errors.join("; ")}`);
    const additions = await Promise.all(
      records.map((record, position) =>
        index.addHTMLFile({ url: record.url, content: formatDocument(record, position) }),
      ),
    );
    const result = await index.getFiles();
    const problems = [...additions, result].flatMap((response) => response.errors);
    if (problems.length > 0) throw new Error(`cannot build the search index: ${problems.join("; ")}`);
    return new Map(result.files.map(({ path, content }) => [path.replaceAll("\\", "/"), content]));
  } finally {
    await close();
  }
}

function listRecords(page: string): SearchRecord[] {
  const url = `/${sitePath(page)
    .replace(/\/index\.md$/, "/")
    .replace(/\.md$/, ".html")}`;
  const html = renderGuide(readFileSync(join(root, page), "utf8")).body;
  if (!isReference(page)) return [{ url, html, filters: [isGuide(page) ? "kind:guide" : "kind:other"] }];

  return html.split(/(?=<h[23] id=)/).map((entry) => {
    const anchor = /^<h[23] id="(.*?)"/.exec(entry)?.[1];
    return {
      url: anchor === undefined ? url : `${url}#${anchor}`,
      // Pagefind takes a result's title from its `h1`.
      html: entry.replace(/^<h[23].*?>(.*?)<\/h[23]>/s, "<h1>$1</h1>"),
      filters: [
        "kind:other",
        ...listNames(entry, /<h[23] .*?<\/h[23]>/gs).map((name) => `entry:${name}`),
        ...listNames(entry, /<tr>\s*<td>.*?<\/td>/gs).map((name) => `field:${name}`),
      ],
    };
  });
}

/** Returns the API names in the elements that match `places`. A method also has its short name. */
function listNames(entry: string, places: RegExp): string[] {
  const names = (entry.match(places) ?? [])
    .flatMap((html) => html.replace(/<[^>]*>/g, "").split(/[\s,?]+/))
    .flatMap((name) => [name, name.replace(/.*\./, "")])
    .flatMap((name) => [name, name.replace("()", "")]);
  return [...new Set(names.filter((name) => API_NAME.test(name)))];
}

function formatDocument({ html, filters }: SearchRecord, position: number): string {
  const head = filters.map((filter) => `<meta data-pagefind-filter="${filter}">`).join("");
  return `<html><head>${head}<meta data-pagefind-sort="position:${position}"></head><body>${html}</body></html>`;
}
