/** Builds the reference of the keys in fog.toml, and of the Fog playbook's variables. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  locateSetting,
  SETTINGS,
  type Setting,
} from "../../packages/operations/src/fog-host/config/fog-toml.ts";
import {
  SETTING_DESCRIPTIONS,
  type SettingDescription,
} from "../../packages/operations/src/fog-host/config/setting-descriptions.ts";
import { formatGeneratedPage, joinParagraphs } from "../reference/markdown.ts";

const ROOT = join(import.meta.dirname, "../..");
export const FOG_SETTINGS_PAGE: string = join(ROOT, "docs/reference/fog-settings.md");

/** Matches a comment, and the variable that directly follows it. The variable may be commented out, or be a `-e` argument. */
const COMMENTED_VARIABLE = /((?:^ *# .+\n)+?)^[ #]*((?:-e )?(fog_\w+)[:=](.*))$/gm;

export function buildFogSettingsPage(): string {
  return formatGeneratedPage(
    "Fog settings",
    "This page lists the keys of a Fog host's `fog.toml`, and the variables of the playbook that installs two hosts.",
    "## fog.toml",
    "`fog init` and `fog join` write this file once, from the flags with matching names, such as `--peer-address` for `peer_address`. [Configure Fog](../operators/fog-configuration.md) shows how to change it. An unknown key is an error.",
    "A relative path starts at the host's directory. A path may also be a `file:` URL, or start with `~/` for the home directory of the user who runs the command. Avoid `~/` if several users run commands, as root and `mobilecoin` do with systemd.",
    ...SETTINGS.map(formatSetting),
    "## Inventory variables",
    "Set these in the inventory of [Go live](../operators/fog-go-live.md). File paths are absolute, and on the computer that runs Ansible. The playbook rejects a `fog_` variable that it does not know.",
    ...formatVariables("inventory.example.yaml", "yaml"),
    "## Procedure variables",
    "Pass these to `ansible-playbook` for one run. Without them, the playbook applies the inventory's changes, or joins a blank machine to the other one.",
    ...formatVariables("playbook.yaml", "text"),
  );
}

function formatSetting(setting: Setting): string {
  const { key, isInEnclaves } = locateSetting(setting);
  const description: SettingDescription = SETTING_DESCRIPTIONS[setting];
  return joinParagraphs(
    `### \`${key}\``,
    isInEnclaves ? `In the \`[enclaves]\` table. ${description.text}` : description.text,
    description.default === undefined ? "**Required.**" : `**Default:** ${description.default}.`,
  );
}

/** Returns an entry for each variable that a file in deploy/fog describes, with the file's value as an example. */
function formatVariables(file: string, language: string): string[] {
  const source = readFileSync(join(ROOT, "deploy/fog", file), "utf8");
  const [header = ""] = source.split("\n- name:");
  return Array.from(header.matchAll(COMMENTED_VARIABLE), ([, comment = "", line, name, value]) =>
    joinParagraphs(
      `### \`${name}\``,
      comment.replaceAll(/^ *# /gm, "").trim(),
      value === "" ? "" : `\`\`\`${language}\n${line}\n\`\`\``,
    ),
  );
}
