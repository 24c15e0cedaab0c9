/** Writes the reference's contents. */
import { linkSection } from "./links.ts";
import { formatGeneratedPage, formatLink, formatTable } from "./markdown.ts";
import { CALLS } from "./model.ts";
import { OTHER_ENTRY_POINTS } from "./other-entry-points.ts";
import { ENTRY_POINTS, PAGE_GROUPS, type ReferencePage } from "./pages.ts";
import { EVERYDAY_CALLS } from "./tasks.ts";

export function formatContents(): string {
  return formatGeneratedPage(
    "SDK reference",
    "For an app with its own wallet, start with the [wallet tasks](#wallets). For a shop or an exchange, start with the [wallet service's resources](#wallet-service). " +
      "Each name has one section, which lists the [entry points](#entry-points) that export it. [Errors](errors.md) lists every error code and how to handle it.",
    ...PAGE_GROUPS.flatMap(({ title, pages }) => [`## ${title}`, pages.map(formatPageItem).join("\n")]),
    "## Entry points",
    "If the client package exports a name, its section lists only that package's entry points. With the full package, import such a name " +
      "from `mobilecoin-ts` or from the same subpath of `mobilecoin-ts/client`.",
    formatTable(
      ["Entry point", "Contents"],
      ENTRY_POINTS.map(({ title, contents }) => [`\`${title}\``, contents]),
    ),
    "The full package's other entry points have no pages here. They export only the names that the manual and the linked READMEs show, " +
      "and the types that their signatures need.",
    formatTable(
      ["Entry point", "Contents"],
      OTHER_ENTRY_POINTS.map(([subpath, contents]) => [`\`mobilecoin-ts/${subpath}\``, contents]),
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
