/** Formats Markdown that both GitHub and the site can show. */
import { posix } from "node:path";

/** Returns the anchor that GitHub and the site give a heading. */
export function formatAnchor(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\w -]/g, "")
    .replaceAll(" ", "-");
}

/** Returns a link on the page `from`. Both paths are relative to `docs/reference/sdk`. */
export function formatLink(label: string, from: string, to: string, anchor?: string): string {
  const path =
    from === to
      ? ""
      : posix.relative(posix.dirname(`/docs/reference/sdk/${from}`), `/docs/reference/sdk/${to}`);
  return `[${label}](${path}${anchor === undefined ? "" : `#${anchor}`})`;
}

/** Returns a table without the columns that are empty in every row, or an empty string if there are no rows. */
export function formatTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return "";
  const formatRow = (cells: readonly string[]) =>
    `| ${cells
      .filter((_, column) => rows.some((row) => row[column]))
      .map((cell) => cell.replace(/\s+/g, " ").replaceAll("|", "\\|"))
      .join(" | ")} |`;
  return [header, header.map(() => "---"), ...rows].map(formatRow).join("\n");
}

export function formatCode(code: string): string {
  return `\`\`\`ts\n${code}\n\`\`\``;
}

/** Joins the parts that are not empty. */
export function joinParagraphs(...parts: readonly string[]): string {
  return parts.filter((part) => part.trim() !== "").join("\n\n");
}

/** The line that marks a page as generated, and so as belonging in `docs/reference`. */
export const GENERATED_PAGE_MARKER = "<!-- This page is generated. To update it, run: npm run generate -->";

/** Returns a whole page of `docs/reference`, with its marker and its final newline. */
export function formatGeneratedPage(title: string, ...paragraphs: string[]): string {
  return `${joinParagraphs(`# ${title}`, GENERATED_PAGE_MARKER, ...paragraphs)}\n`;
}
