/** Converts the plain text of `--help` to Markdown. */
import { joinParagraphs } from "../reference/markdown.ts";

const PAGE = String.raw`docs/[\w/-]+\.md(?:#[\w-]+)?`;
const URL = String.raw`\b[a-z][\w+-]*://(?:[^\s"]*[^\s".,;:)])?`;
const FLAG = String.raw`(?<![\w-])--[a-z][\w-]*`;
const VARIABLE = String.raw`\$?\b[A-Z][A-Z\d]*(?:_[A-Z\d]+)+\b(?:=\w+)?`;
const FIELD = String.raw`(?<![\w./-])[a-z][a-z\d]*(?:_[a-z\d]+)+(?![\w/=-]|\.\w)`;
/** Matches the parts of a sentence that become links or code. */
const LITERAL = new RegExp(`(\`[^\`]+\`|${PAGE}|${URL}|${FLAG}|${VARIABLE}|${FIELD})`);

/** Returns help text as inline Markdown for a page in `docs/reference/cli`. */
export function formatInline(text: string): string {
  return text
    .split(LITERAL)
    .map((part, index) => (index % 2 === 0 ? part.replace(/[\\`*_<>[\]#~$]/g, "\\$&") : formatLiteral(part)))
    .join("");
}

function formatLiteral(text: string): string {
  if (text.startsWith("`")) return text;
  return text.startsWith("docs/") ? `[${text}](../../${text.slice("docs/".length)})` : `\`${text}\``;
}

/**
 * Returns the text that follows a command's options as Markdown. Indented lines keep their layout in a code block,
 * unless they are sentences.
 *
 * @param formatTitle Formats a short line that ends with a colon and introduces indented lines, such as "Examples:".
 */
export function formatHelpText(text: string, formatTitle: (title: string) => string): string {
  // Each run is a sequence of lines that are either all indented or all unindented.
  const runs = text.match(/(?:^ +\S.*\n?)+|(?:^\S.*\n?)+/gm) ?? [];
  return joinParagraphs(
    ...runs.map((run) => {
      if (run.startsWith(" ")) return formatIndented(dedent(run.trimEnd()));
      const title = /^([\w' -]{1,40}):$/.exec(run.trimEnd())?.[1];
      return title === undefined ? formatInline(run.trimEnd()) : formatTitle(title);
    }),
  );
}

function formatIndented(text: string): string {
  if (text.startsWith("$ ")) return `\`\`\`sh\n${text.replace(/^(?:\$ | {2})/gm, "")}\n\`\`\``;
  const hasColumns = /\S {2,}\S/.test(text);
  return text.endsWith(".") && !hasColumns ? formatInline(text) : `\`\`\`text\n${text}\n\`\`\``;
}

function dedent(text: string): string {
  const lines = text.split("\n");
  const indent = Math.min(...lines.map((line) => line.search(/\S/)));
  return lines.map((line) => line.slice(indent)).join("\n");
}
