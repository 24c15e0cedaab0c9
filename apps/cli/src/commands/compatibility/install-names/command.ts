import { chmodSync, existsSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "@mobilecoin-ts/operations";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples } from "../../../options/shared-options.ts";
import { REFERENCE_PROGRAMS } from "../../../reference/programs.ts";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";

/** The marker that identifies the files created by this command. */
const MARKER = "Made by: mobilecoin install-names";
const IS_WINDOWS = process.platform === "win32";

interface InstallOptions {
  readonly to: string;
  readonly remove: boolean;
}

/** Adds `mobilecoin install-names`, which installs launchers for scripts that call the reference programs by name. */
export function addInstallNamesCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("install-names")
    .description(
      "install launchers that run this program under the names of the reference programs, for existing scripts",
    )
    .argument("[names...]", "programs to install, such as consensus-service (default: all)")
    .requiredOption("--to <folder>", "target directory, such as /usr/local/bin; created if missing")
    .option("--remove", "remove the launchers", false)
    .addHelpText(
      "after",
      `${examples(
        "mobilecoin install-names --to ~/.local/bin",
        "mobilecoin install-names --to ~/.local/bin --remove",
      )}
This command only overwrites files that it created. Run it again after moving Node.js or this program.

Names: ${Object.keys(REFERENCE_PROGRAMS).join(", ")}
`,
    )
    .action((names: readonly string[], options: InstallOptions) => install(names, options, terminal));
}

function install(names: readonly string[], { to, remove }: InstallOptions, terminal: Terminal): void {
  const unknown = names.find((name) => !Object.hasOwn(REFERENCE_PROGRAMS, name));
  if (unknown !== undefined) {
    throw new UserError(`unknown reference program "${unknown}"`, {
      advice: "for the list of names, see: mobilecoin install-names --help",
      exitCode: 2,
    });
  }
  const files = (names.length === 0 ? Object.keys(REFERENCE_PROGRAMS) : names).map((name) => ({
    name,
    path: join(to, IS_WINDOWS ? `${name}.cmd` : name),
  }));
  const found = files.filter(({ path }) => contentOf(path) !== undefined);
  const unrelated = found.filter(({ path }) => contentOf(path)?.includes(MARKER) !== true);
  if (remove) {
    const launchers = found.filter((file) => !unrelated.includes(file));
    for (const { path } of launchers) rmSync(path);
    printLine(terminal, `Removed ${launchers.length} launchers from ${to}.`);
    return;
  }
  if (unrelated.length > 0) {
    throw new UserError(
      `${to} contains files that this command did not create: ${unrelated.map(({ name }) => name).join(", ")}`,
      {
        advice: "nothing was written: choose another directory, or list only the programs that you need",
      },
    );
  }
  mkdirSync(to, { recursive: true });
  for (const { name, path } of files) {
    writeFileSync(path, launcher(name));
    chmodSync(path, 0o755);
  }
  printLine(
    terminal,
    `Installed ${files.length} launchers in ${to}. Put it first in PATH so that scripts find them.`,
  );
}

/** Returns the file's contents, or undefined if it does not exist. */
function contentOf(path: string): string | undefined {
  try {
    return readFileSync(path, "latin1");
  } catch (cause) {
    if (cause instanceof Error && "code" in cause && cause.code === "ENOENT") return undefined;
    throw new UserError(`cannot read ${path}`, { cause, advice: "nothing was changed" });
  }
}

/**
 * Returns a launcher script that runs this program under the specified name. It works both for an installed package and
 * for a clone of the repository.
 */
function launcher(name: string): string {
  const args = [process.execPath, findProgram(), name];
  if (IS_WINDOWS) return `@rem ${MARKER}\r\n@${args.map((word) => `"${word}"`).join(" ")} %*\r\n`;
  const quoted = args.map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
  return `#!/bin/sh\n# ${MARKER}\nexec ${quoted.join(" ")} "$@"\n`;
}

/** Returns this program's path. After install.sh, that is the link to the current release, so launchers follow upgrades. */
function findProgram(): string {
  const path = realpathSync(process.argv[1] ?? "");
  const current = path.replace(
    /\/mobilecoin\/releases\/[^/]+(?=\/bin\/[^/]+$)/,
    "/node_modules/mobilecoin-ts",
  );
  return existsSync(current) ? current : path;
}
