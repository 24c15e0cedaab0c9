/** Renders the guides that the tour links to. They are built into the tour, so that every devnet serves them. */
import { relinkPage } from "../package/documentation.ts";
import { PAGE_POLICY_META } from "./policy.ts";

/** Maps each guide's path in the repository to its path in the tour. The renderer changes `.md` to `.html` in links. */
const GUIDES = new Map([
  ["packages/wallet/sdk/README.md", "guides/tutorial.md"],
  ["docs/operators/fog-quick-start.md", "guides/run-fog.md"],
]);

/**
 * Returns the guides' HTML pages by their paths in the tour. A link to any other page becomes text with its location.
 *
 * @param read Returns the text of a file in the repository.
 * @param sheet The path of the tour's style sheet.
 */
export async function renderGuides(
  read: (path: string) => string,
  sheet: string,
): Promise<Map<string, string>> {
  const { createMarkdownRenderer } = await import("vitepress");
  const markdown = await createMarkdownRenderer(".", {
    attrs: { disable: true },
    anchor: { permalink: () => {} },
    // The security policy forbids the inline styles of highlighted code.
    highlight: () => "",
  });
  const { escapeHtml } = markdown.utils;
  markdown.renderer.rules.fence = (tokens, index) =>
    `<pre tabindex="0"><code>${escapeHtml(tokens[index]!.content)}</code></pre>\n`;

  const pages = new Map<string, string>();
  for (const [source, path] of GUIDES) {
    const text = relinkPage(read(source), source, GUIDES, () => "the manual");
    const title = /^# (.+)/.exec(text)?.[1] ?? source;
    pages.set(path.replace(/\.md$/, ".html"), wrapPage(escapeHtml(title), markdown.render(text), sheet));
  }
  return pages;
}

function wrapPage(title: string, body: string, sheet: string): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8" />
${PAGE_POLICY_META}
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="color-scheme" content="light dark" />
<title>${title}</title>
<link rel="icon" href="../icon.svg" type="image/svg+xml" />
<link rel="stylesheet" href="../${sheet}" />
</head>
<body>
<main class="guide">
<p><a href="../">Back to the tour</a></p>
${body}
<p class="quiet">In a clone, <code>npm run docs</code> serves the whole manual. If you installed the package,
<code>mobilecoin --help</code> prints the manual’s directory.</p>
</main>
</body>
</html>
`;
}
