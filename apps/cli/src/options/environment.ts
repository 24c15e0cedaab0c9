import { existsSync } from "node:fs";
import { userPath } from "@mobilecoin-ts/operations";
import { Argument, type Command, Option } from "commander";

/** The environment variable values that turn a boolean flag off. */
const NO = /^(?:n|no|f|false|off|0|)$/i;

/**
 * Binds a new command's options to the environment variables that the reference programs use. This affects any options
 * that are subsequently added with `option` or created with `createOption`.
 */
export function withEnvironment(
  command: Command,
  variables: Readonly<Record<string, string | undefined>>,
): Command {
  command.createOption = (flags, description) => {
    const option = new Option(flags, description);
    const variable = variables[option.long ?? ""];
    return variable === undefined ? option : option.env(variable);
  };
  return command;
}

/** Lets environment variables turn boolean flags off. By default, commander treats any value as true. */
export function allowFalseVariables(command: Command): void {
  for (const option of command.options) {
    const isFlag = !option.required && !option.optional;
    if (isFlag && NO.test(process.env[option.envVar ?? ""]?.trim() ?? "yes")) delete option.envVar;
  }
  for (const inner of command.commands) allowFalseVariables(inner);
}

/**
 * Treats blank environment variables as unset, because container templates define every variable whether or not it has
 * a value.
 */
export function ignoreBlankVariables(command: Command, except: readonly string[]): void {
  for (const option of command.options) {
    const { envVar = "" } = option;
    if (process.env[envVar]?.trim() === "" && !except.includes(envVar)) delete option.envVar;
  }
}

/** A positional argument that can also be set by an environment variable. */
export class VariableArgument extends Argument {
  readonly envVar: string;

  /** @param name The argument name with its brackets, such as `<blocks>`. */
  constructor(name: string, description: string, envVar: string) {
    const value = process.env[envVar];
    super(value === undefined ? name : name.replace(/<(.*)>/, "[$1]"), description);
    this.envVar = envVar;
    if (value !== undefined) this.default(this.variadic ? [value] : value);
  }
}

/**
 * Returns a parser for a repeatable option whose values may be comma-separated lists. A value is not split if it is the
 * name of an existing file or directory.
 */
export function collectList(parse: (text: string) => string = (text) => text) {
  return (text: string, before: readonly string[] = []): readonly string[] => {
    const isSingleValue = !text.includes(",") || existsSync(userPath(text));
    const parts = isSingleValue ? [text] : text.split(",").map((part) => part.trim());
    return [...before, ...parts.map(parse)];
  };
}

/** Returns `--log`, which falls back to `RUST_LOG` and then `MC_LOG` (04 section 2.15). */
export function logOption(defaultValue = "info"): Option {
  return new Option("--log <filter>", "log filter, such as info,mc_consensus=debug")
    .env(process.env.RUST_LOG === undefined ? "MC_LOG" : "RUST_LOG")
    .default(defaultValue);
}
