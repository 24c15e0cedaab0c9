/** Markdown plugins that make pages written for GitHub work on the site. */
import { posix } from "node:path";
import type { MarkdownRenderer } from "vitepress";
import { PAGES, sitePath } from "./pages.ts";

/** Returns the anchor that GitHub gives a heading. */
export function githubSlug(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");
}

/**
 * Points relative links at the site's pages. Source files are not part of the site, so links to them point under
 * `DOCS_SOURCE_URL`. If that is not set, they become plain text with the path as a tooltip.
 */
export function rewriteLinks(md: MarkdownRenderer): void {
  const sourceUrl = process.env.DOCS_SOURCE_URL?.replace(/\/$/, "");
  md.core.ruler.push("repository-links", ({ tokens, env }) => {
    const source = PAGES.find((page) => sitePath(page) === env.relativePath) ?? "";
    const inline = tokens.flatMap(({ children }) => children ?? []);
    for (const [index, token] of inline.entries()) {
      const href = token.type === "link_open" ? token.attrGet("href") : null;
      if (href === null || /^([a-z]+:|#|\/)/.test(href)) continue;
      const [path = "", anchor] = href.split("#");
      const hash = anchor === undefined ? "" : `#${anchor}`;
      const target = posix.join(posix.dirname(source), path);
      const page = [target, posix.join(target, "README.md")].find((name) => PAGES.includes(name));
      if (page !== undefined) token.attrSet("href", `/${sitePath(page)}${hash}`);
      else if (sourceUrl !== undefined) token.attrSet("href", `${sourceUrl}/${target}${hash}`);
      else {
        const close = inline.slice(index).find(({ type }) => type === "link_close");
        Object.assign(token, { type: "source_open", tag: "span", attrs: [["title", target]] });
        Object.assign(close ?? {}, { type: "source_close", tag: "span" });
      }
    }
  });
}

/** Renders `mermaid` code blocks with the theme's diagram component. */
export function renderDiagrams(md: MarkdownRenderer): void {
  const fence = md.renderer.rules.fence!;
  md.renderer.rules.fence = (tokens, index, ...rest) => {
    const { info, content } = tokens[index]!;
    if (info.trim() !== "mermaid") return fence(tokens, index, ...rest);
    return `<MermaidDiagram source="${encodeURIComponent(content)}" />`;
  };
}

/** The HTML that pages use on purpose. Anything else in angle brackets is a placeholder or a type parameter. */
export const INTENDED_HTML = /^(?!<)|^<(!--|\/?(a|br|sub|sup)[ />])/;

/** Stops Vue from interpreting `<placeholder>` and `{{ … }}` in text and inline code. */
export function escapeVueSyntax(md: MarkdownRenderer): void {
  const text = md.renderer.rules.text!;
  md.renderer.rules.text = (...args) => {
    const html = text(...args);
    return html.includes("{{") ? `<span v-pre>${html}</span>` : html;
  };
  md.renderer.rules.html_inline = (tokens, index) => {
    const { content } = tokens[index]!;
    return INTENDED_HTML.test(content) ? content : md.utils.escapeHtml(content);
  };
  md.renderer.rules.code_inline = (tokens, index) =>
    `<code v-pre>${md.utils.escapeHtml(tokens[index]!.content)}</code>`;
}
