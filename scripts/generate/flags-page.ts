/** Builds the manual's tables of the reference programs and their differences. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Command } from "commander";
import { IgnoredOption } from "../../apps/cli/src/options/ignored-option.ts";
import { DIFFERENCES } from "../../apps/cli/src/reference/differences.ts";
import { REFERENCE_PROGRAMS } from "../../apps/cli/src/reference/programs.ts";
import { programs, rowsOf } from "../../apps/cli/src/reference/testing/flag-rows.ts";
import { replaceGeneratedPart } from "../../deploy/generated-part.ts";
import { buildSettingsSection } from "../../deploy/reference/page.ts";

export const FLAGS_PAGE = fileURLToPath(new URL("../../docs/operators/migration.md", import.meta.url));

/** Returns the migration page with the current tables. Throws if the page lacks their markers. */
export function buildFlagsPage(): string {
  const page = readFileSync(FLAGS_PAGE, "utf8");
  return replaceGeneratedPart(FLAGS_PAGE, page, "list of differences", formatTables().trimEnd());
}

function formatTables(): string {
  const { listed = [], tabulated = [] } = Object.groupBy(
    programs.map(({ program }) => program),
    (program) =>
      REFERENCE_PROGRAMS[program]?.command === program && !(program in DIFFERENCES) ? "listed" : "tabulated",
  );
  return `### Programs

These programs are \`mobilecoin\` commands with the same name: ${listed.map(code).join(", ")}.

| Reference program | \`mobilecoin\` command | Difference |
|---|---|---|
${tabulated.map(formatProgram).join("\n")}

### Options

| Option | Variable | Note |
|---|---|---|
${programs.flatMap(({ program, tool }) => formatOptions(program, tool)).join("\n")}

${buildSettingsSection()}`;
}

function formatProgram(program: string): string {
  const { command } = REFERENCE_PROGRAMS[program]!;
  return `| ${code(program)} | ${code(command)} | ${cell(DIFFERENCES[program] ?? "")} |`;
}

/** Returns a row for each option that differs from the reference, or whose variable or default `--help` does not show. */
function formatOptions(program: string, tool: Command): string[] {
  const { environment = {} } = REFERENCE_PROGRAMS[program]!;
  return rowsOf(program, tool).flatMap(({ name, expected: [flag, variable], found, defaultValue }) => {
    const formatRow = (note: string) => `| ${code(name)} | ${code(variable)} | ${cell(note)} |`;
    if (found instanceof IgnoredOption) return formatRow(`has no effect: ${found.reason}`);
    const difference = DIFFERENCES[name];
    if (difference !== undefined) return formatRow(difference);
    if (variable === null) return [];
    if (variable in environment)
      return formatRow(`defaults to ${code(defaultValue)} under this program name`);
    return flag.startsWith("<") ? formatRow("the variable can replace the argument") : [];
  });
}

const code = (text: string | null | undefined) => (text ? `\`${text}\`` : "");
/** Escapes text for a Markdown table, where a bar would end the cell and angle brackets would be parsed as HTML. */
const cell = (text: string) => text.replaceAll("|", "\\|").replaceAll("<", "&lt;");
