/** Builds the manual's tables of the reference programs' options. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Command } from "commander";
import { IgnoredOption } from "../../apps/cli/src/options/ignored-option.ts";
import { DIFFERENCES } from "../../apps/cli/src/reference/differences.ts";
import { REFERENCE_PROGRAMS } from "../../apps/cli/src/reference/programs.ts";
import { programs, rowsOf } from "../../apps/cli/src/reference/testing/flag-rows.ts";
import { buildSettingsSection } from "../../deploy/reference/page.ts";

export const FLAGS_PAGE = fileURLToPath(new URL("../../docs/operators/flags.md", import.meta.url));
const MARKER = "<!-- The rest of this page is generated. To update it, run: npm run generate -->";

/** Returns the page's handwritten introduction, followed by the current tables. Throws if the page has no marker. */
export function buildFlagsPage(): string {
  const [introduction, tables] = readFileSync(FLAGS_PAGE, "utf8").split(MARKER);
  if (tables === undefined)
    throw new Error(`expected this line before the tables in ${FLAGS_PAGE}: ${MARKER}`);
  return `${introduction}${MARKER}\n${programs.map(({ program, tool }) => sectionOf(program, tool)).join("")}\n${buildSettingsSection()}`;
}

function sectionOf(program: string, tool: Command): string {
  const { command } = REFERENCE_PROGRAMS[program]!;
  const note = DIFFERENCES[program];
  const lines = [
    `\n## ${program}\n`,
    `Runs \`mobilecoin ${command}\`.${note === undefined ? "" : ` Difference from the reference: ${note}.`}`,
  ];
  const table = rowsOf(program, tool).map(
    ({ name, expected: [flag, variable, , short], found, defaultValue }) => {
      const label = `${name.slice(program.length + 1).replace(/<(.*)>/, "$1")}${short === undefined ? "" : `, ${short}`}`;
      const meaning = found instanceof IgnoredOption ? "" : cell(found?.description ?? "");
      const difference =
        found instanceof IgnoredOption ? `has no effect: ${found.reason}` : (DIFFERENCES[name] ?? "");
      return `| \`${label || flag}\` | ${code(variable)} | ${meaning} | ${code(defaultValue)} | ${cell(difference)} |`;
    },
  );
  if (table.length > 0)
    lines.push(
      "\n| Option | Variable | Description | Default | Difference |\n|---|---|---|---|---|",
      ...table,
    );
  return `${lines.join("\n")}\n`;
}

const code = (text: string | null | undefined) => (text ? `\`${text}\`` : "");
/** Escapes text for a Markdown table, where a bar would end the cell and angle brackets would be parsed as HTML. */
const cell = (text: string) => text.replaceAll("|", "\\|").replaceAll("<", "&lt;");
