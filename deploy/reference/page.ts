import { ANSWERS, type Answer } from "./equivalents.ts";

const TITLES = {
  variable: "Variables",
  flag: "Flags",
  port: "Ports",
  path: "Paths",
  probe: "Probes",
} as const;

const INTRODUCTION = `## Deployment settings

If you run the reference implementation with its Helm charts, images or local network scripts, these tables list the mobilecoin-ts equivalent of
each variable, flag, port and path that they set.
`;

/** Returns the manual section that maps the reference's settings to their equivalents. */
export function buildSettingsSection(): string {
  const tables = Object.entries(TITLES).map(
    ([kind, title]) =>
      `\n### ${title}\n\n| Reference setting | In mobilecoin-ts |\n|---|---|\n${tableRows(ANSWERS[kind as keyof typeof TITLES])}`,
  );
  return INTRODUCTION + tables.join("");
}

function tableRows(answers: readonly Answer[]): string {
  return answers.map((answer) => `| ${codes(answer.names)} | ${describe(answer)} |\n`).join("");
}

function describe({ same, text }: Answer): string {
  const parts = same === undefined ? [] : [`Supported by ${codes(same)}`];
  return `${[...parts, ...(text === undefined ? [] : [text])].join(". ")}.`;
}

function codes(names: readonly string[]): string {
  return names.map((name) => `\`${name}\``).join(", ");
}
