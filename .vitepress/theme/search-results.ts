/** Queries the site's search index. Pagefind stems the words, and finds the results that contain all of them. */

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
const MAX_TYPED_WORDS = 8;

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

/**
 * Returns the best results. If the text is exactly an API name, the entries that define it come first, in the reference's
 * order. A guide that lacks one of the words is also listed, but without its weight.
 */
export async function search(pagefind: Pagefind, text: string): Promise<SearchResult[]> {
  await pagefind.options({ ranking: RANKING });
  const find = async (query: Query, words = text) => (await pagefind.search(words, query)).results;
  const [entries, fields, guides, others, ...partial] = await Promise.all([
    find({ filters: { entry: text.trim() }, sort: { position: "asc" } }),
    find({ filters: { field: text.trim() }, sort: { position: "asc" } }),
    find({ filters: { kind: "guide" } }),
    find({ filters: { kind: "other" } }),
    ...omitEachWord(text).map((words) => find({ filters: { kind: "guide" } }, words)),
  ]);
  const weighted = guides.map((match) => ({ ...match, score: match.score * GUIDE_WEIGHT }));
  const ranked = [...weighted, ...others, ...partial.flat()].sort((a, b) => b.score - a.score);
  // A page can match several times, and its first match is the best.
  const byPage = Map.groupBy([...entries, ...fields, ...ranked], ({ id }) => id);
  const best = [...byPage.values()].slice(0, MAX_RESULTS).flatMap((matches) => matches.slice(0, 1));
  return Promise.all(best.map((match) => match.data()));
}

/** Returns the text once without each of its words, or nothing if it is a single word or a pasted message. */
function omitEachWord(text: string): string[] {
  const words = text.trim().split(/\s+/);
  if (words.length < 2 || words.length > MAX_TYPED_WORDS) return [];
  return words.map((_, position) => words.toSpliced(position, 1).join(" "));
}
