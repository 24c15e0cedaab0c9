/**
 * Ranks the site's search results. A page's title finds that page first, other ordinary words find a guide, and an
 * exact API name finds its reference entry.
 *
 * A name counts as exact if it cannot be an ordinary word: `openWallet`, `wallet.pay` or `pay()`. The index holds each
 * such name as an extra term that matches only a whole query: `#name` for a heading, and `##name` for a table cell,
 * such as a field or an error code. A page's title is such a term too, `###run fog`, in a field of its own.
 */

/** A heading and the text below it, as VitePress indexes them. */
export interface IndexedSection {
  readonly id: string;
  readonly title: string;
  /** The headings above it. */
  readonly titles: readonly string[];
  readonly text: string;
}

// VitePress copies the source of the functions in `miniSearch` to the browser, so they cannot use other declarations.
export const SEARCH_OPTIONS = {
  miniSearch: {
    options: {
      // VitePress passes these options to MiniSearch unchanged, so `fields` replaces its own list.
      fields: ["title", "titles", "text", "page"],
      extractField: (section: IndexedSection, field: string) => {
        if (field !== "page") return section[field as keyof IndexedSection];
        return section.titles.length === 0 ? section.title : "";
      },
      // MiniSearch passes no field for a query.
      tokenize: (text: string, field?: string): string[] => {
        const words = text.split(/[\n\r\p{Z}\p{P}]+/u);
        // Case, punctuation and HTML entities do not distinguish titles.
        const formatTitle = (title: string) =>
          `###${title
            .toLowerCase()
            .replace(/(&#?\w+;|[^\p{L}\p{N}])+/gu, " ")
            .trim()}`;
        if (field === undefined) return [...words, `#${text.trim()}`, `##${text.trim()}`, formatTitle(text)];
        // A page of the API reference is also found without its suffix.
        if (field === "page")
          return text === "" ? [] : [...new Set([text, text.replace(/ \(API\)$/, "")])].map(formatTitle);

        const listTerms = (marker: string, names: readonly string[]) =>
          names
            .filter((name) => /.[A-Z._(]/.test(name))
            .flatMap((name) => [marker + name, marker + name.toLowerCase()]);
        // Each table cell is a line of the text.
        if (field === "text")
          return [...words, ...listTerms("##", text.match(/(?<=^ ?)\w+(?=\??$)/gm) ?? [])];
        if (field !== "title" || !/^[\w.]+(\(\))?$/.test(text)) return words;
        const names = [text, text.replace(/.*\./, "")].flatMap((name) => [name, name.replace("()", "")]);
        return [...words, ...new Set(listTerms("#", names))];
      },
      // Case distinguishes a method such as `maxSpendable` from its result's type, `MaxSpendable`.
      processTerm: (term: string): string => (term.startsWith("#") ? term : term.toLowerCase()),
    },
    searchOptions: {
      prefix: (term: string): boolean => !term.startsWith("#"),
      fuzzy: (term: string): number | false => (term.startsWith("#") ? false : 0.2),
      boostDocument: (id: string, term: string): number => {
        const isApi = id.includes("/docs/reference/sdk/");
        // If a guide and a page of the API reference share a title, the guide comes first.
        if (term.startsWith("###")) return isApi ? 10_000 : 100_000;
        const isAdvanced = /\/api\/tasks\/(worker|low-level)/.test(id);
        const weight = isAdvanced ? 0.5 : 1;
        // Other tables mention an error code, but the error page defines it.
        if (isApi && term.startsWith("##")) return id.includes("/api/errors") ? 90 : 30 * weight;
        if (isApi && term.startsWith("#")) return 300 * weight;
        if (isApi) return weight;
        // The tutorial and the guides for every app come before the guides for one platform.
        if (/\/docs\/sdk\/(react|browser|phone-sdks|signers)/.test(id)) return 3;
        if (/\/docs\/sdk\/|\/packages\/wallet\/sdk\//.test(id)) return 4;
        if (/\/docs\/wallet-service\/|\/packages\/devnet\//.test(id)) return 3;
        return /\/docs\/(protocol|internals)\/|\/packages\//.test(id) ? 0.3 : 1;
      },
    },
  },
};
