import { readTextFile } from "@mobilecoin-ts/documents/files";
import { CliError } from "../core/cli-error.ts";
import type { CommandContext } from "../core/command-context.ts";
import { promptSecret, promptWithConfirmation } from "../terminal/secret-input.ts";
import { normalizePassphrase } from "../terminal/secret-text.ts";

/**
 * Reads an account's passphrase from a file, the environment or the terminal.
 *
 * @throws CliError if the passphrase is missing or empty.
 */
export async function readAccountPassphrase(
  { terminal, running }: CommandContext,
  file: string | undefined,
  account: string,
  isNew: boolean,
): Promise<string> {
  let text = file === undefined ? process.env.MC_PASSWORD || undefined : readTextFile(file);
  // The devnet prompt owns the terminal, and would echo the passphrase.
  if (text === undefined && running === undefined && (terminal.input ?? process.stdin).isTTY === true) {
    text = isNew
      ? await promptWithConfirmation(`Passphrase to encrypt "${account}": `, terminal)
      : await promptSecret(`Passphrase for "${account}": `, terminal);
  }
  const passphrase = normalizePassphrase(text ?? "");
  if (passphrase !== "") return passphrase;
  throw new CliError(`the account "${account}" needs a passphrase that is not empty`, {
    advice: "enter one on a terminal, pass --passphrase-file, or set MC_PASSWORD; nothing was changed",
  });
}

/** Returns whether a passphrase is available without a prompt. */
export function hasAccountPassphrase(file: string | undefined): boolean {
  return file !== undefined || Boolean(process.env.MC_PASSWORD);
}
