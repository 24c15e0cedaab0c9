/** Pairs each option of the reference programs with the option that replaces it. */
import { readFileSync } from "node:fs";
import { Writable } from "node:stream";
import type { Argument, Command, Option } from "commander";
import { VariableArgument } from "../../options/environment.ts";
import { buildProgram } from "../../program.ts";
import { REFERENCE_PROGRAMS } from "../programs.ts";

/** The long name, variable, default and short name. A positional argument has its name in angle brackets. */
type Flag = readonly [flag: string, variable: string | null, defaultValue: string | null, short?: string];

/** The options of the reference programs, keyed by program and subcommand. */
export const FLAGS: Readonly<Record<string, Readonly<Record<string, readonly Flag[]>>>> = JSON.parse(
  readFileSync(new URL("../flags.json", import.meta.url), "utf8"),
);

const nullStream = new Writable({ write: (_, __, done) => done() });
export const context = { terminal: { out: nullStream, err: nullStream } };

interface Row {
  readonly name: string;
  readonly expected: Flag;
  readonly found: Option | VariableArgument | undefined;
  /** Whether the short name matches the reference, if the reference has one. */
  readonly isShortRight: boolean;
  /** The default value as a string, or undefined if there is none. */
  readonly defaultValue: string | undefined;
}

/** Returns the command that runs in place of a reference program. */
async function commandOf(program: string): Promise<Command> {
  const args = REFERENCE_PROGRAMS[program]!.command.split(" ");
  let command = await buildProgram(args, context);
  for (const word of args) command = command.commands.find((inner) => inner.name() === word)!;
  return command;
}

export function rowsOf(program: string, tool: Command): readonly Row[] {
  return Object.entries(FLAGS[program]!).flatMap(([name, switches]) => {
    const inner = tool.commands.find((command) => command.name() === name);
    // Options that the reference tools accept before the subcommand are defined on each subcommand here.
    const commands = name === "" ? [...tool.commands, tool] : inner === undefined ? [] : [inner];
    return switches.map((expected): Row => {
      const named = commands.flatMap((command) => flagsOf(command, expected));
      const found = named.find(matchesFlag(expected));
      const shortFlagMatches =
        expected[3] === undefined || named.some((one) => "short" in one && one.short === expected[3]);
      const { environment } = REFERENCE_PROGRAMS[program]!;
      const actualDefault = found === undefined ? undefined : defaultOf(found);
      const defaultValue = environment?.[expected[1] ?? ""] ?? actualDefault;
      return {
        name: `${program}${name === "" ? "" : ` ${name}`} ${expected[0]}`,
        expected,
        found,
        isShortRight: shortFlagMatches,
        defaultValue,
      };
    });
  });
}

function flagsOf(command: Command, [flag]: Flag): readonly (Option | VariableArgument)[] {
  if (!flag.startsWith("<")) return command.options.filter(({ long }) => long === flag);
  return command.registeredArguments.filter(
    (argument): argument is Argument & VariableArgument => argument instanceof VariableArgument,
  );
}

const matchesFlag =
  ([, variable]: Flag) =>
  ({ envVar }: { readonly envVar?: string | undefined }) =>
    variable === null || envVar === variable;

function defaultOf({ defaultValue, defaultValueDescription }: Option | VariableArgument): string | undefined {
  if (Array.isArray(defaultValue) && defaultValue.length === 0) return undefined;
  if (defaultValueDescription !== undefined) return defaultValueDescription;
  if (defaultValue instanceof Uint8Array) return Buffer.from(defaultValue).toString("hex");
  return defaultValue === undefined || defaultValue === false ? undefined : String(defaultValue);
}

export const programs = await Promise.all(
  Object.keys(FLAGS).map(async (program) => ({ program, tool: await commandOf(program) })),
);
