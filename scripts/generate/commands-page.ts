/** Builds the manual's list of commands from the CLI. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { buildProgram } from "../../apps/cli/src/program.ts";
import { replaceGeneratedPart } from "../../deploy/generated-part.ts";

export const COMMANDS_PAGE = "docs/command-line.md";

/** Returns the page with the current list. @throws Error if the page lacks the list's markers. */
export async function buildCommandsPage(root: string): Promise<string> {
  const text = readFileSync(join(root, COMMANDS_PAGE), "utf8");
  return replaceGeneratedPart(COMMANDS_PAGE, text, "list", await listCommands());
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
