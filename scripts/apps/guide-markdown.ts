/**
 * Renders a page of the manual as HTML for the tour. It does not use the site's renderer, because VitePress would double
 * the number of packages that a new clone installs before its first devnet.
 */
import MarkdownIt, { type Token } from "markdown-it";
import { githubSlug, INTENDED_HTML } from "../../.vitepress/markdown.ts";

/** The prefix that marks a link to a file that is not served. */
export const SOURCE_MARK = "source:";

/** Matches the default origin of a devnet at the start of a URL. */
const DEFAULT_ORIGIN = /^http:\/\/localhost:3100(?:\/|$)/;

/** Matches the first line of a block quote that GitHub shows as an alert. */
const ALERT = /^\[!([A-Z]+)\]\n/;

/** Mermaid draws with inline styles, which the security policy forbids. */
const OMITTED_DIAGRAM = `<p class="quiet">The diagram appears only on the <a href="#whole-manual">manual’s site</a>.</p>\n`;

const markdown = new MarkdownIt({ html: true, linkify: true });
markdown.linkify.set({ fuzzyLink: false });
const { escapeHtml } = markdown.utils;
const { rules } = markdown.renderer;

markdown.core.ruler.after("block", "alerts", ({ tokens }) => markAlerts(tokens));
markdown.core.ruler.push("anchors", ({ tokens }) => addAnchors(tokens));
markdown.core.ruler.push("links", ({ tokens }) => {
  for (const { children } of tokens) adjustLinks(children ?? []);
});

rules.alert_open = (tokens, index) => {
  const { info } = tokens[index]!;
  return `<div class="${info.toLowerCase()} custom-block"><p class="custom-block-title">${info}</p>\n`;
};
rules.fence = (tokens, index) => {
  const { info, content } = tokens[index]!;
  if (info.trim() === "mermaid") return OMITTED_DIAGRAM;
  return `<pre tabindex="0"><code>${escapeHtml(content)}</code></pre>\n`;
};
rules.html_inline = (tokens, index) => {
  const { content } = tokens[index]!;
  return INTENDED_HTML.test(content) ? content : escapeHtml(content);
};
rules.table_open = () => '<table tabindex="0">\n';
// A column's alignment would be an inline style too.
rules.th_open = () => "<th>";
rules.td_open = () => "<td>";

/** Returns a Markdown page's title and body as HTML. */
export function renderGuide(text: string): { title: string; body: string } {
  const withoutFrontMatter = text.replace(/^---\n.*?\n---\n/s, "");
  const title = /^# (.+)/m.exec(withoutFrontMatter)?.[1] ?? "mobilecoin-ts";
  return { title: escapeHtml(title), body: markdown.render(withoutFrontMatter) };
}

function markAlerts(tokens: readonly Token[]): void {
  for (const [index, token] of tokens.entries()) {
    const text = token.type === "blockquote_open" ? tokens[index + 2] : undefined;
    const kind = ALERT.exec(text?.content ?? "")?.[1];
    if (text === undefined || kind === undefined) continue;

    text.content = text.content.replace(ALERT, "");
    const close = tokens.slice(index + 1).find(({ level }) => level === token.level);
    Object.assign(token, { type: "alert_open", info: kind });
    Object.assign(close ?? {}, { tag: "div" });
  }
}

/** Gives each heading the anchor that it has on GitHub. */
function addAnchors(tokens: readonly Token[]): void {
  const counts = new Map<string, number>();
  for (const [index, token] of tokens.entries()) {
    if (token.type !== "heading_open") continue;
    const parts = tokens[index + 1]?.children?.filter(
      ({ type }) => type === "text" || type === "code_inline",
    );
    const slug = githubSlug(parts?.map(({ content }) => content).join("") ?? "");
    const count = counts.get(slug) ?? 0;
    counts.set(slug, count + 1);
    token.attrSet("id", count === 0 ? slug : `${slug}-${count}`);
    token.attrSet("tabindex", "-1");
  }
}

/**
 * Points links to pages at their HTML files, and links to the default devnet at the one that serves the page. Turns links
 * to source files into text, and opens other sites in a new tab.
 */
function adjustLinks(tokens: readonly Token[]): void {
  for (const [index, token] of tokens.entries()) {
    if (token.type !== "link_open") continue;
    const href = String(token.attrGet("href") ?? "");
    if (DEFAULT_ORIGIN.test(href)) {
      const path = href.replace(DEFAULT_ORIGIN, "/");
      token.attrSet("href", path);
      const label = tokens[index + 1];
      if (label?.content === href && path !== "/") label.content = `this devnet’s ${path}`;
    } else if (href.startsWith(SOURCE_MARK)) {
      const close = tokens.slice(index).find(({ type }) => type === "link_close");
      Object.assign(token, { tag: "span", attrs: [["title", href.slice(SOURCE_MARK.length)]] });
      Object.assign(close ?? {}, { tag: "span" });
    } else if (URL.canParse(href)) {
      token.attrSet("target", "_blank");
      token.attrSet("rel", "noreferrer");
    } else if (!href.startsWith("#")) {
      token.attrSet("href", `./${href.replace(/\.md(?=#|$)/, ".html")}`);
    }
  }
}
