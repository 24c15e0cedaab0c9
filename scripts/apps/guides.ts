/** Renders the guides that the tour links to. They are built into the tour, so that every devnet serves them. */
import { escapeVueSyntax, githubSlug } from "../../.vitepress/markdown.ts";
import { listLinkTargets, relinkPage } from "../package/documentation.ts";
import { PAGE_POLICY_META } from "./policy.ts";

/** Maps each guide's path in the repository to its path in the tour. The renderer changes `.md` to `.html` in links. */
const GUIDES = new Map([
  ["packages/wallet/sdk/README.md", "guides/tutorial.md"],
  ["docs/operators/fog-quick-start.md", "guides/run-fog.md"],
]);

/** Mermaid draws with inline styles, which the security policy forbids. */
const OMITTED_DIAGRAM = `<p class="quiet">The diagram appears only on the <a href="#whole-manual">manual’s site</a>.</p>\n`;

/**
 * Returns the guides, the pages that they link to and all their images, by their paths in the tour. A link to any other
 * page becomes text with its location.
 *
 * @param read Returns the content of a file in the repository.
 * @param sheet The path of the tour's style sheet.
 */
export async function renderGuides(
  read: (path: string) => Buffer,
  sheet: string,
): Promise<Map<string, Buffer | string>> {
  const { createMarkdownRenderer } = await import("vitepress");
  const markdown = await createMarkdownRenderer(".", {
    attrs: { disable: true },
    anchor: { permalink: () => {}, slugify: githubSlug },
    // The security policy forbids the inline styles of highlighted code.
    highlight: () => "",
    config: escapeVueSyntax,
  });
  const { escapeHtml } = markdown.utils;
  markdown.renderer.rules.fence = (tokens, index) => {
    const { info, content } = tokens[index]!;
    if (info.trim() === "mermaid") return OMITTED_DIAGRAM;
    return `<pre tabindex="0"><code>${escapeHtml(content)}</code></pre>\n`;
  };
  // A column's alignment would be an inline style too.
  markdown.renderer.rules.th_open = () => "<th>";
  markdown.renderer.rules.td_open = () => "<td>";

  const paths = new Map(GUIDES);
  const addLinkedFiles = (extension: RegExp) => {
    const targets = [...paths.keys()].flatMap((source) => listLinkTargets(read(source).toString(), source));
    for (const target of targets) {
      if (extension.test(target) && !paths.has(target)) paths.set(target, `guides/${target}`);
    }
  };
  addLinkedFiles(/\.md$/);
  addLinkedFiles(/\.(png|svg)$/);

  const files = new Map<string, Buffer | string>();
  for (const [source, path] of paths) {
    if (!path.endsWith(".md")) {
      files.set(path, read(source));
      continue;
    }
    const text = relinkPage(read(source).toString(), source, paths, () => "the manual");
    const title = escapeHtml(/^# (.+)/m.exec(text)?.[1] ?? source);
    files.set(path.replace(/\.md$/, ".html"), wrapPage(title, markdown.render(text), sheet));
  }
  return files;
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
<link rel="icon" href="/icon.svg" type="image/svg+xml" />
<link rel="stylesheet" href="/${sheet}" />
</head>
<body>
<main class="guide">
<p><a href="/">Back to the tour</a></p>
${body}
<p class="quiet" id="whole-manual">In a clone, <code>npm run docs</code> serves the whole manual. If you installed the package,
<code>mobilecoin --help</code> prints the manual’s directory.</p>
</main>
</body>
</html>
`;
}
