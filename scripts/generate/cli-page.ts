/** Builds the CLI reference from the commands' definitions, which are also the source of `--help`. */
import { fileURLToPath } from "node:url";
import type { Command } from "commander";
import { REFERENCE_COMMANDS } from "../../apps/cli/src/commands/compatibility/reference-commands.ts";
import { GENERAL_HELP, SERVER_RULES } from "../../apps/cli/src/core/general-help.ts";
import { buildProgram } from "../../apps/cli/src/program.ts";
import { formatAnchor, formatGeneratedPage, formatTable, joinParagraphs } from "../reference/markdown.ts";
import { formatCommand, listSubcommands } from "./command-section.ts";
import { formatHelpText, formatInline } from "./help-markdown.ts";

export const CLI_DIRECTORY = fileURLToPath(new URL("../../docs/reference/cli", import.meta.url));

const INTRODUCTION = `\`mobilecoin\` runs a local network, wallets, nodes, Fog servers and ledger tools. These pages have the text of each command's \`--help\`.
To make a first payment, follow [the command-line guide](../../command-line.md). "The reference" is the original Rust implementation, whose
programs also [run by name](../rust-programs.md).`;

const CONTEXT = { terminal: { out: process.stdout, err: process.stderr } };

interface Entry {
  readonly group: string;
  readonly summary: string;
  readonly command: Command;
}

/** Returns the text of each page by its file name. */
export async function buildCliPages(): Promise<Map<string, string>> {
  using _environment = clearEnvironment();
  const entries = await loadCommands();
  return new Map([
    ["README.md", formatIndex(entries)],
    ...entries.map(({ command }) => [`${command.name()}.md`, formatCommandPage(command)] as const),
  ]);
}

/** Removes all environment variables until disposal, because they change some arguments and options. */
function clearEnvironment(): Disposable {
  const saved = { ...process.env };
  for (const name of Object.keys(saved)) delete process.env[name];
  return { [Symbol.dispose]: () => void Object.assign(process.env, saved) };
}

async function loadCommands(): Promise<Entry[]> {
  const listed = listSubcommands(await buildProgram([], CONTEXT)).map((command) => ({
    group: command.helpGroup().replace(/:$/, ""),
    name: command.name(),
    summary: command.description(),
  }));
  const hidden = REFERENCE_COMMANDS.map((entry) => ({ ...entry, group: "Other reference programs" }));

  const entries: Entry[] = [];
  for (const { group, name, summary } of [...listed, ...hidden]) {
    // A command has its options and subcommands only if the arguments select it.
    const program = await buildProgram([name], CONTEXT);
    const command = program.commands.find((candidate) => candidate.name() === name);
    if (command === undefined) throw new Error(`the entry "${name}" adds no command with that name`);
    entries.push({ group, summary, command });
  }
  return entries;
}

function formatIndex(entries: readonly Entry[]): string {
  const groups = Map.groupBy(entries, ({ group }) => group);
  return formatGeneratedPage(
    "CLI reference",
    INTRODUCTION,
    "## Commands",
    ...Array.from(groups, ([heading, group]) =>
      joinParagraphs(
        `### ${heading}`,
        formatTable(["Command", "Use it to", "Subcommands"], group.map(formatIndexRow)),
      ),
    ),
    "## Rules for all commands",
    formatHelpText(GENERAL_HELP, (title) => `### ${title}`),
    "## Rules for all servers",
    formatHelpText(SERVER_RULES, (title) => `### ${title}`),
  );
}

function formatIndexRow({ summary, command }: Entry): string[] {
  const page = `${command.name()}.md`;
  const subcommands = listSubcommands(command).map(
    (inner) => `[\`${inner.name()}\`](${page}#${formatAnchor(`${command.name()} ${inner.name()}`)})`,
  );
  return [`[\`${command.name()}\`](${page})`, formatInline(summary), subcommands.join(", ")];
}

function formatCommandPage(command: Command): string {
  return formatGeneratedPage(
    `mobilecoin ${command.name()}`,
    formatCommand(command),
    "The [rules for all commands](README.md#rules-for-all-commands) also apply.",
    ...formatSubcommands(command, command.name()),
  );
}

function formatSubcommands(parent: Command, parentPath: string): string[] {
  return listSubcommands(parent).flatMap((command) => {
    const path = `${parentPath} ${command.name()}`;
    return [`## ${path}`, formatCommand(command), ...formatSubcommands(command, path)];
  });
}
