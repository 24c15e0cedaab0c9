/** Records the CLI's options and the descriptions of the HTTP APIs. */
import type { Command } from "commander";
import { buildProgram } from "../../../apps/cli/src/program.ts";
import { openApiDocument } from "../../../packages/node/explorer-api/src/http/openapi.ts";
import { fetchServiceDocument } from "../../../scripts/release/service-documents.ts";

/** Returns the contents of each fixture, by file name. */
export async function recordInterfaces(): Promise<Readonly<Record<string, string>>> {
  return {
    "flags.txt": (await listFlags()).join("\n"),
    "openrpc.json": await fetchServiceDocument("/wallet/v2/openrpc.json"),
    "service-openapi.json": await fetchServiceDocument("/openapi.json"),
    "explorer-openapi.json": JSON.stringify(openApiDocument()),
  };
}

async function listFlags(): Promise<string[]> {
  const context = { terminal: { out: process.stdout, err: process.stderr } };
  const program = await buildProgram([], context);
  const lines = listOptions(program, "");
  for (const name of program.commands.map((command) => command.name())) {
    // A program loads only the command that its arguments select.
    const { commands } = await buildProgram([name], context);
    for (const command of commands) if (command.name() === name) lines.push(...listCommand(command, name));
  }
  return lines;
}

function listCommand(command: Command, path: string): string[] {
  const subcommands = command.commands.flatMap((child) => listCommand(child, `${path} ${child.name()}`));
  return [path, ...listOptions(command, path), ...subcommands];
}

function listOptions(command: Command, path: string): string[] {
  return command
    .createHelp()
    .visibleOptions(command)
    .map(({ long, short }) => `${path}: ${long ?? short}`);
}
