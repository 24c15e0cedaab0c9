/** Writes the reference's contents and the index of each entry point. */
import { splitFirstSentence } from "./docstrings.ts";
import { linkSection } from "./links.ts";
import { formatLink, formatTable, joinParagraphs } from "./markdown.ts";
import { CALLS, EXPORTS, type Export } from "./model.ts";
import { ENTRY_POINTS, type EntryPoint, PAGE_GROUPS, PAGES, type ReferencePage } from "./pages.ts";
import { EVERYDAY_CALLS } from "./tasks.ts";

export function formatContents(): string {
  return joinParagraphs(
    "# API reference",
    "For an app with its own wallet, start with the [wallet tasks](#wallets). For a shop or an exchange, start with the [wallet service's resources](#wallet-service). " +
      "To find a name, see the [entry points](#entry-points). [Errors](errors.md) lists every error code and how to handle it. " +
      "These pages are generated from the code by `npm run generate`.",
    ...PAGE_GROUPS.flatMap(({ title, pages }) => [`## ${title}`, pages.map(formatPageItem).join("\n")]),
    "## Entry points",
    formatTable(
      ["Entry point", "Contents"],
      ENTRY_POINTS.map(({ title, path, contents }) => [
        formatLink(`\`${title}\``, "README.md", path),
        contents,
      ]),
    ),
  );
}

/** Returns a page's line in the contents, with its everyday calls. */
function formatPageItem({ title, path }: ReferencePage): string {
  const links = EVERYDAY_CALLS.flatMap(
    (name) => CALLS.find((call) => call.name === name && call.page === path) ?? [],
  ).map((call) => linkSection("README.md", call, `${call.name}()`));
  return `- **${formatLink(title, "README.md", path)}**${links.length === 0 ? "" : `: ${links.join(", ")}`}`;
}

export function formatIndex(entry: EntryPoint): string {
  const exports = EXPORTS.filter(
    ({ entries, isImportable }) => isImportable && entries.includes(entry),
  ).toSorted((a, b) => a.name.localeCompare(b.name, "en"));
  const sections = PAGES.flatMap(({ path, title }) => {
    const items = exports.filter(({ page }) => page === path).map((one) => formatItem(one, entry));
    if (items.length === 0) return [];
    return [`## ${title}`, `See ${formatLink(title, entry.path, path)}.`, items.join("\n")];
  });
  return joinParagraphs(
    `# ${entry.title}`,
    `${entry.contents}. Each name links to its section in the [API reference](README.md).`,
    ...sections,
  );
}

/** Returns an export's line. In the client package's indexes, it has a summary and lists the methods. */
function formatItem(owner: Export, entry: EntryPoint): string {
  const isClient = entry.title.startsWith("@");
  const links = owner.calls
    .filter(({ member }) => member !== "" && isClient && owner.entries[0] === entry)
    .map((call) => linkSection(entry.path, call, `${call.member}()`));
  const [sentence] = splitFirstSentence(isClient ? owner.docstring.text : "");
  const details = [sentence.replace(/\s+/g, " "), links.join(", ")].filter(Boolean).join(" ");
  return `- ${linkSection(entry.path, owner)}${details && `: ${details}`}`;
}
