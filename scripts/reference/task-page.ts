/** Writes the page of a task or service resource. The client package's calls come first, then its types, then the rest. */
import { type Docstring, findTags } from "./docstrings.ts";
import { linkSection } from "./links.ts";
import { formatGeneratedPage, formatLink, joinParagraphs } from "./markdown.ts";
import { CALLS, type Call, EXPORTS, type Export } from "./model.ts";
import type { ReferencePage } from "./pages.ts";
import { formatCall, formatExport, type ShownTables } from "./sections.ts";
import { rank } from "./tasks.ts";

const SDK_ONLY =
  "To import the following names, install `mobilecoin-ts`. The client package does not export them.";

export function formatTaskPage({ path, title, guide }: ReferencePage, shown: ShownTables): string {
  const calls = sortByUse(
    CALLS.filter(({ page }) => page === path).toSorted(
      (a, b) => Number(isSecondary(a)) - Number(isSecondary(b)),
    ),
    ({ signatures }) => signatures[0]?.docstring,
  );
  const exports = sortByUse(
    EXPORTS.filter(({ page }) => page === path),
    ({ docstring }) => docstring,
  );
  const others = exports.filter(({ kind, isInClient }) => isInClient && kind !== "function");
  const constants = others.filter(({ kind }) => kind === "variable");
  const types = others.filter(({ kind }) => kind !== "variable");
  const sdkOnly = exports
    .filter(({ isInClient }) => !isInClient)
    .toSorted((a, b) => Number(isType(a)) - Number(isType(b)));

  const formatOwner = (owner: Export) => formatExport(owner, shown);
  const formatWithCalls = (owner: Export) => [
    owner.kind === "function" ? "" : formatOwner(owner),
    ...calls.filter((call) => call.owner === owner).map((call) => formatCall(call, 3, shown)),
  ];

  const main = calls.filter(({ owner }) => owner.isInClient);
  const contents = main.map((call) => linkSection(path, call, `${call.name}()`));

  return formatGeneratedPage(
    // The suffix distinguishes the page from a guide with the same title.
    `${title} (API)`,
    guide === undefined
      ? ""
      : `For an introduction, see ${formatLink("the guide", path, `../../${guide}`)}. A name that ends with \`?\` is optional.`,
    contents.length > 1 ? `**Calls:** ${contents.join(", ")}` : "",
    ...main.map((call) => formatCall(call, 2, shown)),
    formatGroup("## Constants", constants.map(formatOwner)),
    formatGroup("## Types", types.map(formatOwner)),
    formatGroup(`## Only in mobilecoin-ts\n\n${SDK_ONLY}`, sdkOnly.flatMap(formatWithCalls)),
  );
}

function formatGroup(heading: string, sections: readonly string[]): string {
  return sections.length === 0 ? "" : joinParagraphs(heading, ...sections);
}

/** Returns whether a call needs an object that one of the page's functions or wallet methods returns. */
function isSecondary({ member, owner }: Call): boolean {
  return member !== "" && owner.name !== "OpenWallet";
}

function isType({ kind }: Export): boolean {
  return kind === "interface" || kind === "typealias";
}

function sortByUse<Item extends Call | Export>(
  items: readonly Item[],
  read: (item: Item) => Docstring | undefined,
): readonly Item[] {
  const position = (item: Item) => {
    const docstring = read(item);
    return rank(item.name, docstring !== undefined && findTags(docstring, "deprecated").length > 0);
  };
  return items.toSorted((a, b) => position(a) - position(b));
}
