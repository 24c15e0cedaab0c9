/** Queries the site's search index. Pagefind stems the words, and returns only results that contain all of them. */

/** The index's directory on the site. */
export const SEARCH_DIRECTORY = "pagefind/";

/** The weight of a guide's score, relative to that of the reference and of the pages for contributors. */
const GUIDE_WEIGHT = 3;

/**
 * Pagefind's options for documentation, as the Starlight framework sets them. By default, it would favor short pages, and
 * rank "feed" as high as "fee".
 */
const RANKING = { pageLength: 0.1, termSimilarity: 9 };

const MAX_RESULTS = 15;

export interface SearchResult {
  readonly url: string;
  /** The text around the matches, as escaped HTML in which they are marked. */
  readonly excerpt: string;
  readonly meta: { readonly title: string };
}

interface Match {
  readonly id: string;
  readonly score: number;
  data(): Promise<SearchResult>;
}

interface Query {
  readonly filters: Record<string, string>;
  readonly sort?: Record<string, "asc">;
}

/** The part of `pagefind.js` that the site uses. Pagefind writes that module next to the index. */
export interface Pagefind {
  options(options: { ranking: typeof RANKING }): Promise<void>;
  search(text: string, query: Query): Promise<{ results: Match[] }>;
}

/** Returns the best results. If the text is exactly an API name, the entries that define it come first, in the reference's order. */
export async function search(pagefind: Pagefind, text: string): Promise<SearchResult[]> {
  await pagefind.options({ ranking: RANKING });
  const find = async (query: Query) => (await pagefind.search(text, query)).results;
  const [entries, fields, guides, others] = await Promise.all([
    find({ filters: { entry: text.trim() }, sort: { position: "asc" } }),
    find({ filters: { field: text.trim() }, sort: { position: "asc" } }),
    find({ filters: { kind: "guide" } }),
    find({ filters: { kind: "other" } }),
  ]);
  const weighted = guides.map((match) => ({ ...match, score: match.score * GUIDE_WEIGHT }));
  const ranked = [...weighted, ...others].sort((a, b) => b.score - a.score);
  const matches = new Map([...entries, ...fields, ...ranked].map((match) => [match.id, match]));
  return Promise.all([...matches.values()].slice(0, MAX_RESULTS).map((match) => match.data()));
}
