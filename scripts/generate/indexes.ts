/** Builds the manual's list of commands from the CLI, and the landing page's list of guides from the sidebar. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { LANDING_PAGE, PAGES, root } from "../../.vitepress/pages.ts";
import { SECTIONS, type Section } from "../../.vitepress/sections.ts";
import { readHeading } from "../../.vitepress/sidebar.ts";
import { buildProgram } from "../../apps/cli/src/program.ts";

const START = "<!-- This list is generated. To update it, run: npm run generate -->";
const END = "<!-- End of the generated list. -->";

/** Returns each page with its current list, keyed by its path. @throws Error if a page lacks the list's markers. */
export async function buildIndexes(): Promise<ReadonlyMap<string, string>> {
  return new Map([
    replaceList("docs/reference/cli.md", await listCommands()),
    replaceList(LANDING_PAGE, listGuides()),
  ]);
}

function replaceList(page: string, list: string): [page: string, text: string] {
  const text = readFileSync(join(root, page), "utf8");
  const start = text.indexOf(START);
  const end = text.indexOf(END);
  if (start === -1 || end < start) throw new Error(`${page}: expected "${START}", followed by "${END}"`);
  return [page, `${text.slice(0, start)}${START}\n\n${list}\n\n${text.slice(end)}`];
}

async function listCommands(): Promise<string> {
  const context = { terminal: { out: process.stdout, err: process.stderr } };
  const { commands } = await buildProgram([], context);
  const lines: string[] = [];
  for (const [heading, group] of Map.groupBy(commands, (command) => command.helpGroup())) {
    lines.push(
      `\n### ${heading.replace(/:$/, "")}\n`,
      "| Command | Use it to | Subcommands |",
      "|---|---|---|",
    );
    for (const summary of group) {
      // A command has its subcommands only if the arguments select it.
      const program = await buildProgram([summary.name()], context);
      const subcommands = program.commands
        .flatMap((command) => command.createHelp().visibleCommands(command))
        .filter((command) => command.name() !== "help")
        .map((command) => `\`${command.name()}\``);
      lines.push(`| \`${summary.name()}\` | ${summary.description()} | ${subcommands.join(", ")} |`);
    }
  }
  return lines.join("\n").trim();
}

function listGuides(): string {
  return SECTIONS.flatMap((section) => [
    `- **${section.title}**`,
    ...listNamedPages(section).map(
      ([page, label]) => `  - [${label}](${posix.relative(posix.dirname(LANDING_PAGE), page)})`,
    ),
  ]).join("\n");
}

/** Returns the pages that a section lists by name. A nested section is represented by its first page, or else by its subsections. */
function listNamedPages({ entries }: Section): (readonly [page: string, label: string])[] {
  return entries.flatMap((entry) => {
    if (typeof entry === "string") return PAGES.includes(entry) ? [[entry, readHeading(entry)] as const] : [];
    if (!("title" in entry)) return [entry];
    const pages = entry.entries.filter((inner) => typeof inner === "string" || !("title" in inner));
    if (pages.length === 0) return listNamedPages(entry);
    return listNamedPages({ ...entry, entries: pages })
      .slice(0, 1)
      .map(
        ([page, label]) =>
          [page, label.startsWith(entry.title) ? label : `${entry.title}: ${label}`] as const,
      );
  });
}
