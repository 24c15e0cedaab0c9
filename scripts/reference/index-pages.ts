/**
 * Writes the reference's contents and the index of each entry point.
 *
 * The entry points' pages once held the whole reference. `released-anchors.json` lists their anchors by subject: an
 * export, a member such as `OpenWallet.pay`, a task's title, or `""` for the page. Each anchor stays next to a link to
 * its subject. If releases disagree about a numbered anchor, it has the subject of the latest one.
 */
import { splitFirstSentence } from "./docstrings.ts";
import { linkSection } from "./links.ts";
import { formatAnchor, formatLink, formatTable, joinParagraphs } from "./markdown.ts";
import { CALLS, EXPORTS, type Export } from "./model.ts";
import { ENTRY_POINTS, type EntryPoint, PAGE_GROUPS, PAGES, type ReferencePage } from "./pages.ts";
import releasedAnchors from "./released-anchors.json" with { type: "json" };
import { EVERYDAY_CALLS } from "./tasks.ts";

/** The anchors of each subject, separated by spaces. */
type Anchors = Readonly<Record<string, string>>;

const RELEASED: Readonly<Record<string, Anchors>> = releasedAnchors;

export function formatContents(): string {
  return joinParagraphs(
    "# API reference",
    formatPageAnchors("README.md", "API reference") +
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
  const anchors = RELEASED[entry.path] ?? {};
  const exports = EXPORTS.filter(
    ({ entries, isImportable }) => isImportable && entries.includes(entry),
  ).toSorted((a, b) => a.name.localeCompare(b.name, "en"));
  const sections = PAGES.flatMap(({ path, title }) => {
    const items = exports.filter(({ page }) => page === path).map((one) => formatItem(one, entry, anchors));
    if (items.length === 0 && anchors[title] === undefined) return [];
    return [`## ${title}`, `See ${formatLink(title, entry.path, path)}.`, items.join("\n")];
  });
  return joinParagraphs(
    `# ${entry.title}`,
    `${formatPageAnchors(entry.path, entry.title)}${entry.contents}. Each name links to its section in the [API reference](README.md).`,
    ...sections,
  );
}

/** Returns an export's line. It lists the methods whose sections a released anchor must lead to, or all of the client's. */
function formatItem(owner: Export, entry: EntryPoint, anchors: Anchors): string {
  const isClient = entry.title.startsWith("@");
  const methods = owner.calls.filter(({ member }) => member !== "");
  const released = Object.entries(anchors).flatMap(([subject, ids]) => {
    const [name, member] = subject.split(/\.(.*)/);
    const method = methods.find((call) => call.member === member || call.member.startsWith(`${member}.`));
    return name === owner.name ? ids.split(" ").map((id) => ({ id, target: method ?? owner })) : [];
  });
  const findIds = (subject: unknown) =>
    released.filter(({ target }) => target === subject).map(({ id }) => id);

  const links = methods
    .filter((call) => findIds(call).length > 0 || (isClient && owner.entries[0] === entry))
    .map((call) => formatAnchors(findIds(call)) + linkSection(entry.path, call, `${call.member}()`));
  const [sentence] = splitFirstSentence(isClient ? owner.docstring.text : "");
  const details = [sentence.replace(/\s+/g, " "), links.join(", ")].filter(Boolean).join(" ");
  return `- ${formatAnchors(findIds(owner))}${linkSection(entry.path, owner)}${details && `: ${details}`}`;
}

/** Returns the released anchors of a page's earlier titles. */
function formatPageAnchors(path: string, title: string): string {
  return formatAnchors(RELEASED[path]?.[""]?.split(" ").filter((id) => id !== formatAnchor(title)));
}

function formatAnchors(ids: readonly string[] = []): string {
  return ids.map((id) => `<a id="${id}"></a>`).join("");
}
