/** Builds the page that maps the reference's programs and deployment settings to their equivalents. */
import { fileURLToPath } from "node:url";
import type { Command } from "commander";
import { IgnoredOption } from "../../apps/cli/src/options/ignored-option.ts";
import {
  ADDED_VARIABLES,
  DIFFERENCES,
  LOG_VARIABLES,
  OMITTED_PROGRAMS,
} from "../../apps/cli/src/reference/differences.ts";
import { REFERENCE_PROGRAMS, type ReferenceProgram } from "../../apps/cli/src/reference/programs.ts";
import { programs, rowsOf } from "../../apps/cli/src/reference/testing/flag-rows.ts";
import { ANSWERS, type Answer } from "../../deploy/reference/equivalents.ts";
import { formatAnchor, formatGeneratedPage, formatTable, joinParagraphs } from "../reference/markdown.ts";

export const RUST_PROGRAMS_PAGE = fileURLToPath(
  new URL("../../docs/reference/rust-programs.md", import.meta.url),
);

const INTRODUCTION = `Unit files, charts and scripts written for the reference (Rust) implementation continue to work. Each program keeps its name, flags,
environment variables and defaults, and runs as \`mobilecoin PROGRAM\`. To call it without \`mobilecoin\`, install launchers with
[\`install-names\`](cli/install-names.md). This page lists the differences. A flag that has no effect prints a notice at startup.`;

const SETTINGS_INTRODUCTION = `These tables cover the settings in the reference's Helm charts, images and local network scripts. Their other variables and flags keep their
names, but existing ledgers and sealed keys need [migration](../operators/migration.md).`;

/** Returns the page's text. Throws if a program has no equivalent command. */
export function buildRustProgramsPage(): string {
  return formatGeneratedPage(
    "Rust programs and their equivalents",
    INTRODUCTION,
    "## Programs",
    ...programs.map(({ program, tool }) => formatProgram(program, tool)),
    "## Programs that are not included",
    `The reference's own test and benchmark programs are not included: ${formatNames(OMITTED_PROGRAMS)}.`,
    "## Additional settings",
    formatVariables(ADDED_VARIABLES),
    "## Logs",
    formatVariables(LOG_VARIABLES),
    "## Deployment settings",
    SETTINGS_INTRODUCTION,
    formatSettings("Variables", ANSWERS.variable),
    formatSettings("Flags", ANSWERS.flag),
    formatSettings("Ports", ANSWERS.port),
    formatSettings("Paths", ANSWERS.path),
    formatSettings("Probes", ANSWERS.probe),
  );
}

function formatProgram(name: string, tool: Command): string {
  const program = REFERENCE_PROGRAMS[name];
  if (program === undefined) throw new Error(`${name} is in flags.json, but not in REFERENCE_PROGRAMS`);
  const [page, subcommand] = program.command.split(" ");
  const anchor = subcommand === undefined ? "" : `#${formatAnchor(program.command)}`;
  const difference = DIFFERENCES[name];
  return joinParagraphs(
    `### ${name}`,
    `Runs [\`mobilecoin ${program.command}\`](cli/${page}.md${anchor}).`,
    difference === undefined ? "" : `Difference: ${difference}.`,
    formatTable(["Option", "Variable", "Note"], listOptionRows(name, program, tool)),
  );
}

/** Returns a row for each option that differs from the reference, or whose variable or default `--help` does not show. */
function listOptionRows(program: string, { environment = {} }: ReferenceProgram, tool: Command): string[][] {
  return rowsOf(program, tool).flatMap(({ name, expected: [flag, variable], found, defaultValue }) => {
    const createRow = (note: string) => [[`\`${name}\``, variable === null ? "" : `\`${variable}\``, note]];
    if (found instanceof IgnoredOption) return createRow(`has no effect: ${found.reason}`);
    const difference = DIFFERENCES[name];
    if (difference !== undefined) return createRow(difference);
    if (variable === null) return [];
    if (variable in environment) return createRow(`defaults to \`${defaultValue}\` under this program name`);
    return flag.startsWith("<") ? createRow("the variable can replace the argument") : [];
  });
}

function formatVariables(variables: Readonly<Record<string, string>>): string {
  const rows = Object.entries(variables).map(([name, description]) => [`\`${name}\``, description]);
  return formatTable(["Variable", "Description"], rows);
}

function formatSettings(title: string, answers: readonly Answer[]): string {
  const rows = answers.flatMap(({ names, text }) =>
    text === undefined ? [] : [[formatNames(names), `${text}.`]],
  );
  return joinParagraphs(`### ${title}`, formatTable(["Reference setting", "In mobilecoin-ts"], rows));
}

function formatNames(names: readonly string[]): string {
  return names.map((name) => `\`${name}\``).join(", ");
}
