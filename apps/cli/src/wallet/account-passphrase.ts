import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "@mobilecoin-ts/operations";
import type { CommandContext } from "../context/command-context.ts";
import { promptSecret, promptWithConfirmation } from "../terminal/secret-input.ts";
import { normalizePassphrase } from "../terminal/secret-text.ts";

/**
 * Reads an account's passphrase from a file, the environment or the terminal.
 *
 * @throws UserError if the passphrase is missing or empty.
 */
export function readAccountPassphrase(
  context: CommandContext,
  file: string | undefined,
  account: string,
  isNew: boolean,
): Promise<string> {
  const prompt = isNew
    ? () => promptWithConfirmation(`Passphrase to encrypt "${account}": `, context.terminal)
    : () => promptSecret(`Passphrase for "${account}": `, context.terminal);
  return readPassphrase(context, account, {
    file,
    option: "--passphrase-file",
    variable: "MC_PASSWORD",
    prompt,
  });
}

/** Reads the passphrase that replaces an account's current one. @throws UserError if it is missing or empty. */
export function readNewAccountPassphrase(
  context: CommandContext,
  file: string | undefined,
  account: string,
): Promise<string> {
  return readPassphrase(context, account, {
    file,
    option: "--new-passphrase-file",
    variable: "MC_CHANGED_PASSWORD",
    prompt: () => promptWithConfirmation(`New passphrase for "${account}": `, context.terminal),
  });
}

interface PassphraseSources {
  readonly file: string | undefined;
  readonly option: string;
  readonly variable: string;
  readonly prompt: () => Promise<string>;
}

async function readPassphrase(
  { terminal, running }: CommandContext,
  account: string,
  { file, option, variable, prompt }: PassphraseSources,
): Promise<string> {
  let text = file === undefined ? process.env[variable] || undefined : readTextFile(file);
  // The devnet prompt owns the terminal, and would echo the passphrase.
  if (text === undefined && running === undefined && (terminal.input ?? process.stdin).isTTY === true)
    text = await prompt();
  const passphrase = normalizePassphrase(text ?? "");
  if (passphrase !== "") return passphrase;
  throw new UserError(`the account "${account}" needs a passphrase that is not empty`, {
    advice: `enter one on a terminal, pass ${option}, or set ${variable}; nothing was changed`,
  });
}

/** Returns whether a passphrase is available without a prompt. */
export function hasAccountPassphrase(file: string | undefined): boolean {
  return file !== undefined || Boolean(process.env.MC_PASSWORD);
}
