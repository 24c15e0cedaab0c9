/** The documentation site. `npm run docs` serves it, and `npm run docs -- build` writes it to dist/docs. */
import { defineConfigWithTheme } from "vitepress";
import { escapeVueSyntax, githubSlug, renderDiagrams, rewriteLinks } from "./markdown.ts";
import { isReference, LANDING_PAGE, PAGES, sitePath } from "./pages.ts";
import { serveSearchIndex, writeSearchIndex } from "./search.ts";
import { SIDEBARS } from "./sidebar.ts";
import type { ThemeConfig } from "./theme/navigation.ts";

export default defineConfigWithTheme<ThemeConfig>({
  title: "mobilecoin-ts",
  description: "MobileCoin in TypeScript: ledger, consensus, Fog, SDK and wallets.",
  base: process.env.DOCS_BASE ?? "/",
  outDir: "dist/docs",
  cacheDir: ".state/docs-cache",
  srcExclude: ["dist/**", "lib/**", "devnet-data/**"],
  rewrites: Object.fromEntries(
    PAGES.map((page) => [page, sitePath(page)]).filter(([from, to]) => from !== to),
  ),
  ignoreDeadLinks: "localhostLinks",
  transformPageData(page) {
    // The layout is set here because GitHub would display front matter as a table.
    if (page.filePath === LANDING_PAGE) page.frontmatter.layout = "home";
    if (isReference(page.filePath)) page.frontmatter.pageClass = "api-reference";
  },
  buildEnd: ({ outDir }) => writeSearchIndex(outDir),
  markdown: {
    theme: { light: "github-light-default", dark: "github-dark-default" },
    // GitHub treats `{…}` as text, not as attributes.
    attrs: { disable: true },
    anchor: { slugify: githubSlug },
    config: (md) => md.use(rewriteLinks).use(renderDiagrams).use(escapeVueSyntax),
  },
  themeConfig: {
    sidebars: SIDEBARS,
    outline: [2, 3],
  },
  vite: {
    plugins: [serveSearchIndex()],
    // Mermaid is large, but it loads on demand.
    build: { chunkSizeWarningLimit: 4096 },
    // VitePress uses an esbuild version that does not know the target in tsconfig.json.
    esbuild: { tsconfigRaw: "{}" },
    // By default, Vite would scan the web apps' HTML files for dependencies.
    optimizeDeps: { entries: [".vitepress/theme/index.ts"] },
  },
});
