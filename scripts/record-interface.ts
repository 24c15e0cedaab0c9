/** Records this checkout's exports, declarations, typed client, CLI options and API descriptions as release fixtures. See docs/internals/releasing.md. */
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import { buildProgram } from "../apps/cli/src/program.ts";
import { openApiDocument } from "../packages/node/explorer-api/src/http/openapi.ts";
import { isInternalEntry, readWorkspace } from "./package/workspace.ts";
import { archiveDeclarations } from "./release/declarations.ts";
import { archivePackedClient, PACKED_CLIENT_FILE } from "./release/packed-client.ts";
import { fetchServiceDocument } from "./release/service-documents.ts";

/** Wildcards, and entry points that need a test runner or an enclave. */
const UNRECORDED_ENTRY = /\*|\/testing$|^\.\/enclave$/;

const root = join(import.meta.dirname, "..");
const [directory] = process.argv.slice(2);
if (directory === undefined || directory.startsWith("-") || existsSync(directory)) {
  process.stderr.write(
    "usage: npx node scripts/record-interface.ts DIRECTORY\nThe directory must not exist yet.\n",
  );
  process.exit(2);
}
const files = {
  "exports.json": `${JSON.stringify(await listExports(), null, 1)}\n`,
  "declarations.tar.zst": await archiveDeclarations(root),
  [PACKED_CLIENT_FILE]: archivePackedClient(root),
  "flags.txt": `${(await listFlags()).join("\n")}\n`,
  "openrpc.json": `${await fetchServiceDocument("/wallet/v2/openrpc.json")}\n`,
  "service-openapi.json": `${await fetchServiceDocument("/openapi.json")}\n`,
  "explorer-openapi.json": `${JSON.stringify(openApiDocument())}\n`,
};
mkdirSync(directory, { recursive: true });
for (const [name, content] of Object.entries(files)) writeFileSync(join(directory, name), content);
process.stdout.write(`Wrote ${Object.keys(files).join(", ")} to ${directory}.\n`);

async function listExports(): Promise<object> {
  const entries: Record<string, object | null> = {};
  for (const { manifest } of readWorkspace(root)) {
    for (const entry of Object.keys(manifest.exports ?? {})) {
      if (isInternalEntry(entry)) continue;
      const specifier = manifest.name + entry.slice(1);
      entries[specifier] = UNRECORDED_ENTRY.test(entry) ? null : describeModule(await import(specifier));
    }
  }
  return entries;
}

function describeModule(module: object): object {
  return Object.fromEntries(Object.entries(module).map(([name, value]) => [name, describeValue(value)]));
}

/** Returns the members of a class, or the type of any other value. */
function describeValue(value: unknown): string | object {
  if (typeof value !== "function" || !/^class\b/.test(String(value))) return typeof value;
  const listMembers = (owner: object, builtIn: readonly string[]) =>
    Object.getOwnPropertyNames(owner)
      .filter((name) => !builtIn.includes(name))
      .sort();
  return {
    class: listMembers(value.prototype, ["constructor"]),
    static: listMembers(value, ["length", "name", "prototype"]),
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
