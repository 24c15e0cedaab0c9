/**
 * Ranks the site's search results. Ordinary words find a guide first, and an exact API name finds its reference entry.
 *
 * A name counts as exact if it cannot be an ordinary word: `openWallet`, `wallet.pay` or `pay()`. The index holds each
 * such name as an extra term that matches only a whole query: `#name` for a heading, and `##name` for a table cell,
 * such as a field or an error code.
 */
import type { DefaultTheme, MarkdownRenderer } from "vitepress";
import { UNLISTED_PAGES } from "./pages.ts";

// VitePress copies the source of the functions in `miniSearch` to the browser, so they cannot use other declarations.
export const SEARCH_OPTIONS = {
  _render: (text, env, md: Pick<MarkdownRenderer, "render">) =>
    UNLISTED_PAGES.includes(env.relativePath) ? "" : md.render(text, env),
  miniSearch: {
    options: {
      // MiniSearch passes no field for a query.
      tokenize: (text: string, field?: string): string[] => {
        const words = text.split(/[\n\r\p{Z}\p{P}]+/u);
        if (field === undefined) return [...words, `#${text.trim()}`, `##${text.trim()}`];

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
        const isApi = id.includes("/docs/sdk/api/");
        const isAdvanced = /\/api\/tasks\/(worker|low-level)/.test(id);
        const weight = isAdvanced ? 0.5 : 1;
        // Other tables mention an error code, but the error page defines it.
        if (isApi && term.startsWith("##")) return id.includes("/api/errors") ? 90 : 30 * weight;
        if (isApi && term.startsWith("#")) return 300 * weight;
        if (isApi) return weight;
        // The tutorial and the guides for every app come before the guides for one platform.
        if (/\/docs\/sdk\/(react|browser|android|ledger)/.test(id)) return 3;
        if (/\/docs\/sdk\/|\/packages\/wallet\/sdk\//.test(id)) return 4;
        if (/\/docs\/wallet-service\/|\/packages\/devnet\//.test(id)) return 3;
        return /\/docs\/(protocol|internals)\/|\/packages\//.test(id) ? 0.3 : 1;
      },
    },
  },
} satisfies DefaultTheme.LocalSearchOptions;
