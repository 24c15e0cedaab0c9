/** Formats one command's help as a section of the CLI reference. */
import type { Argument, Command, Option } from "commander";
import { VariableArgument } from "../../apps/cli/src/options/environment.ts";
import { formatTable, joinParagraphs } from "../reference/markdown.ts";
import { formatHelpText, formatInline } from "./help-markdown.ts";

/** Matches a default that a description states in words. */
const DESCRIBED_DEFAULT = / \(default: ((?:[^()]|\([^()]*\))+)\)$/;

/** Returns a command's description, usage, arguments, options and extra help text, without a heading. */
export function formatCommand(command: Command): string {
  const help = command.createHelp();
  const options = help.visibleOptions(command).filter(({ long }) => long !== "--help");
  const groups = Map.groupBy(options, ({ helpGroupHeading }) => helpGroupHeading);
  const description = command.description();
  return joinParagraphs(
    formatInline(description.replace(/^./, (letter) => letter.toUpperCase()).replace(/(?<=[^.])$/, ".")),
    `\`\`\`text\n${help.commandUsage(command)}\n\`\`\``,
    formatTable(
      ["Argument", "Description", "Default", "Variable"],
      help.visibleArguments(command).map(formatArgument),
    ),
    ...Array.from(groups, ([heading, group]) =>
      joinParagraphs(
        heading === undefined ? "" : formatLabel(heading.replace(/:$/, "")),
        formatTable(["Option", "Description", "Default", "Variable"], group.map(formatOption)),
      ),
    ),
    formatHelpText(readExtraHelp(command), formatLabel),
  );
}

/** Returns the subcommands that `--help` lists, without `help` itself. */
export function listSubcommands(command: Command): Command[] {
  return command
    .createHelp()
    .visibleCommands(command)
    .filter((inner) => inner.name() !== "help");
}

function formatLabel(title: string): string {
  return `**${formatInline(title)}**`;
}

function formatArgument(argument: Argument): string[] {
  const name = `${argument.name()}${argument.variadic ? "..." : ""}`;
  return [
    argument.required ? `\`<${name}>\`` : `\`[${name}]\``,
    ...describeValue(argument),
    argument instanceof VariableArgument ? `\`${argument.envVar}\`` : "",
  ];
}

function formatOption(option: Option): string[] {
  const [description, defaultValue] = describeValue(option);
  return [
    `\`${option.flags}\``,
    description,
    defaultValue || (option.mandatory ? "required" : ""),
    option.envVar === undefined ? "" : `\`${option.envVar}\``,
  ];
}

function describeValue(value: Option | Argument): [description: string, defaultValue: string] {
  const choices = value.argChoices?.map((choice) => `\`${choice}\``).join(", ");
  const described = DESCRIBED_DEFAULT.exec(value.description)?.[1];
  const description = formatInline(value.description.replace(DESCRIBED_DEFAULT, ""));
  return [
    choices === undefined ? description : `${description} (one of ${choices})`,
    described === undefined ? formatDefault(value) : formatInline(described),
  ];
}

function formatDefault({ defaultValue, defaultValueDescription }: Option | Argument): string {
  if (defaultValueDescription !== undefined) return formatInline(defaultValueDescription);
  const text = defaultValue === undefined || defaultValue === false ? "" : String(defaultValue);
  return text === "" ? "" : `\`${text}\``;
}

/** Returns the text that `addHelpText` added to a command. Commander reveals it only by printing it. */
function readExtraHelp(command: Command): string {
  let text = "";
  command
    .configureHelp({ formatHelp: () => "\n" })
    .configureOutput({ writeOut: (part) => (text += part) })
    .outputHelp();
  return text;
}
