import { ANSWERS, type Answer } from "./equivalents.ts";

const TITLES = {
  variable: "Variables",
  flag: "Flags",
  port: "Ports",
  path: "Paths",
  probe: "Probes",
} as const;

const INTRODUCTION = `## Deployment settings

These tables cover the settings in the reference's Helm charts, images and local network scripts. Their other variables and flags keep their
names, but existing ledgers and sealed keys need [migration](migration.md#configuration).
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
  return answers
    .flatMap(({ names, text }) => (text === undefined ? [] : `| ${codes(names)} | ${text}. |\n`))
    .join("");
}

function codes(names: readonly string[]): string {
  return names.map((name) => `\`${name}\``).join(", ");
}
