import { existsSync } from "node:fs";
import { Argument, type Command, Option } from "commander";
import { userPath } from "./user-path.ts";

/** What a variable says that stands for an option without a value and means no. */
const NO = /^(?:n|no|f|false|off|0|)$/i;

/**
 * Lets the environment give those options of a new command that are then added to it or made by its `createOption`, by the
 * names that the reference's programs have for them.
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

/** Has variables say no for options without a value: the parser takes any text for a yes. */
export function letVariablesSayNo(command: Command): void {
  for (const option of command.options) {
    const isFlag = !option.required && !option.optional;
    if (isFlag && NO.test(process.env[option.envVar ?? ""]?.trim() ?? "yes")) delete option.envVar;
  }
  for (const inner of command.commands) letVariablesSayNo(inner);
}

/** Treats blank variables as unset, because container templates define every variable whether or not it has a value. */
export function ignoreBlankVariables(command: Command, except: readonly string[]): void {
  for (const option of command.options) {
    const { envVar = "" } = option;
    if (process.env[envVar]?.trim() === "" && !except.includes(envVar)) delete option.envVar;
  }
}

/** An argument that a variable can give too. */
export class VariableArgument extends Argument {
  readonly envVar: string;

  /** @param name with brackets as a command's own: `<blocks>` */
  constructor(name: string, description: string, envVar: string) {
    const value = process.env[envVar];
    super(value === undefined ? name : name.replace(/<(.*)>/, "[$1]"), description);
    this.envVar = envVar;
    if (value !== undefined) this.default(this.variadic ? [value] : value);
  }
}

/**
 * Collects the values of an option that can be repeated, each of which may be several with commas between. A file or
 * folder whose name has a comma is one.
 */
export function collectList(parse: (text: string) => string = (text) => text) {
  return (text: string, before: readonly string[] = []): readonly string[] => {
    const isOne = !text.includes(",") || existsSync(userPath(text));
    const parts = isOne ? [text] : text.split(",").map((part) => part.trim());
    return [...before, ...parts.map(parse)];
  };
}

/** `--log`, which `RUST_LOG` or, where that is not set, `MC_LOG` can give too (04 section 2.15). */
export function logOption(byDefault = "info"): Option {
  return new Option("--log <filter>", "what is logged, such as info,mc_consensus=debug")
    .env(process.env.RUST_LOG === undefined ? "MC_LOG" : "RUST_LOG")
    .default(byDefault);
}
