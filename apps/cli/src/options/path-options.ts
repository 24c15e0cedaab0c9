import { userPath } from "@mobilecoin-ts/operations";
import type { Command } from "commander";

/**
 * The placeholder names that mark an option or argument as a path. An `archive` value may also be a URL, and an
 * `evidence` value may also be a node URI.
 */
const PATH_PLACEHOLDERS = /^(path|file|folder|ledger|archive|evidence)s?$/;

/**
 * Applies `userPath` to every option and argument with a placeholder such as `<file>` or `<folder>`, in a command and
 * its subcommands. Options and arguments with a custom parser are skipped.
 */
export function readUserPaths(command: Command): void {
  for (const argument of command.registeredArguments) {
    if (argument.parseArg !== undefined || !PATH_PLACEHOLDERS.test(argument.name())) continue;
    if (argument.variadic) argument.argParser(collectPaths(undefined));
    else argument.argParser(userPath);
  }
  for (const option of command.options) {
    const [, valueName = ""] = /[<[]([a-z]+)(?:\.\.\.)?[\]>]/.exec(option.flags) ?? [];
    if (option.parseArg !== undefined || !PATH_PLACEHOLDERS.test(valueName)) continue;
    if (option.variadic) option.argParser(collectPaths(option.defaultValue));
    else option.argParser(userPath);
  }
  for (const inner of command.commands) readUserPaths(inner);
}

/** Returns a parser that collects paths. The first value replaces the default. */
function collectPaths(defaultValue: unknown) {
  return (text: string, before: readonly string[] | undefined): readonly string[] => [
    ...(before === undefined || before === defaultValue ? [] : before),
    userPath(text),
  ];
}
