/** Renders the guides that the tour links to. They are built into the tour, so that every devnet serves them. */
import { posix } from "node:path";
import type { MarkdownRenderer } from "vitepress";
import { escapeVueSyntax, githubSlug } from "../../.vitepress/markdown.ts";
import { listLinkTargets, replaceLinks } from "../package/documentation.ts";
import { PAGE_POLICY_META } from "./policy.ts";

/** Maps each guide's path in the repository to its path in the tour. The renderer changes `.md` to `.html` in links. */
const GUIDES = new Map([
  ["packages/wallet/sdk/README.md", "guides/tutorial.md"],
  ["docs/operators/fog-quick-start.md", "guides/run-fog.md"],
]);

/** Matches the pages and images to serve. The server hides any path with a part that starts with `.` or `_`. */
const PAGE_OR_IMAGE = /^(?!(?:.*\/)?[._]).*\.(?:md|png|svg)$/;

/** Matches the source files of the examples, which are served as plain text. */
const EXAMPLE_FILE = /^examples\/.*\.(?:tsx?|m?js)$/;

/** Matches the default origin of a devnet at the start of a URL. */
const DEFAULT_ORIGIN = /^http:\/\/localhost:3100(?:\/|$)/;

/** The prefix that marks a link to a file that is not served. */
const SOURCE_MARK = "source:";

/** Mermaid draws with inline styles, which the security policy forbids. */
const OMITTED_DIAGRAM = `<p class="quiet">The diagram appears only on the <a href="#whole-manual">manual’s site</a>.</p>\n`;

/**
 * Returns the guides and every page, image and example file that links lead to from them, by their paths in the tour.
 * A link to any other source file becomes text with its path as a tooltip, as on the manual's site.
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
    config: (renderer) => {
      escapeVueSyntax(renderer);
      renderer.core.ruler.push("adjust-links", ({ tokens }) => {
        for (const { children } of tokens) adjustLinks(children ?? []);
      });
    },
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
  // The loop also visits the pages that it adds.
  for (const source of paths.keys()) {
    if (!source.endsWith(".md")) continue;
    for (const target of listLinkTargets(read(source).toString(), source)) {
      if (paths.has(target)) continue;
      if (PAGE_OR_IMAGE.test(target)) paths.set(target, `guides/${target}`);
      else if (EXAMPLE_FILE.test(target)) paths.set(target, `guides/${target}.txt`);
    }
  }

  const files = new Map<string, Buffer | string>();
  for (const [source, path] of paths) {
    if (!path.endsWith(".md")) {
      files.set(path, read(source));
      continue;
    }
    const text = replaceLinks(read(source).toString(), source, ({ prefix, label, target, anchor }) => {
      const served = paths.get(target);
      if (served === undefined) return `[${label}](${SOURCE_MARK}${target})`;
      return `${prefix}[${label}](${posix.relative(posix.dirname(path), served)}${anchor})`;
    });
    const title = escapeHtml(/^# (.+)/m.exec(text)?.[1] ?? source);
    files.set(path.replace(/\.md$/, ".html"), wrapPage(title, markdown.render(text), sheet));
  }
  return files;
}

type Token = ReturnType<MarkdownRenderer["parse"]>[number];

/** Points links to the default devnet at the one that serves the page, and turns links to source files into text. */
function adjustLinks(tokens: readonly Token[]): void {
  for (const [index, token] of tokens.entries()) {
    const href = token.type === "link_open" ? (token.attrGet("href") ?? "") : "";
    if (DEFAULT_ORIGIN.test(href)) {
      const path = href.replace(DEFAULT_ORIGIN, "/");
      // The renderer would rewrite the path of a `link_open` token as that of a page.
      Object.assign(token, { type: "devnet_open", attrs: [["href", path]] });
      const label = tokens[index + 1];
      if (label?.content === href && path !== "/") label.content = `this devnet’s ${path}`;
    } else if (href.startsWith(SOURCE_MARK)) {
      const close = tokens.slice(index).find(({ type }) => type === "link_close");
      Object.assign(token, {
        type: "source_open",
        tag: "span",
        attrs: [["title", href.slice(SOURCE_MARK.length)]],
      });
      Object.assign(close ?? {}, { type: "source_close", tag: "span" });
    }
  }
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
