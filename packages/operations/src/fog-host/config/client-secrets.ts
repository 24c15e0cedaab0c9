/** The file of token secrets has one secret per line. Errors never quote a line, because it may be a mistyped secret. */
import { readTextFile } from "@mobilecoin-ts/documents/files";
import type { ClientSecrets } from "../ports/client-tokens.ts";
import { SettingError } from "./fog-toml.ts";
import { findFile } from "./resolve-config.ts";
import type { SiteFiles } from "./site-files.ts";

const DIGITS = 64;

/** Returns the distinct secrets in a file, in lowercase. @throws SettingError; DocumentError */
export function readClientSecrets(path: string, files: SiteFiles): ClientSecrets {
  const file = findFile("clientSecretFile", path, files);
  const createError = (problem: string) =>
    new SettingError(
      "clientSecretFile",
      `must name a file with one or two secrets of ${DIGITS} random hex digits, one per line, but ${problem}`,
    );

  const secrets = new Set<string>();
  for (const [i, line] of readTextFile(file)
    .split(/\r\n?|\n/)
    .entries()) {
    const secret = line.trim().toLowerCase();
    if (secret === "") continue;
    const place = `line ${i + 1} of ${file}`;
    if (/[^\da-f]/.test(secret)) throw createError(`${place} has a character that is not a hex digit`);
    if (secret.length !== DIGITS) throw createError(`${place} has ${secret.length} digits`);
    secrets.add(secret);
  }

  const [first, second] = secrets;
  if (first === undefined) throw createError(`${file} is empty`);
  if (secrets.size > 2)
    throw createError(`${file} has ${secrets.size}; remove those that are no longer in use`);
  return second === undefined ? [first] : [first, second];
}

/** Returns the contents of a file with these secrets. */
export function formatClientSecrets(secrets: ClientSecrets): string {
  return `${secrets.join("\n")}\n`;
}

/** Checks that a file lists exactly a host's secrets, in any order. @throws SettingError; DocumentError */
export function requireSameSecrets(path: string, files: SiteFiles, own: ClientSecrets | undefined): void {
  if (readClientSecrets(path, files).toSorted().join() === own?.toSorted().join()) return;
  throw new SettingError(
    "clientSecretFile",
    "differs from this host's token secrets, which init never changes; omit the flag, or see Wallet tokens in docs/operators/fog-configuration.md",
  );
}
