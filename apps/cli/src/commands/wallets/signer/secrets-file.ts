/** The offline signer's secrets file: an encrypted key file, or the unencrypted format of full-service's signer. */
import { formatJson, mapOf, parseJson } from "@mobilecoin-ts/documents";
import { UserError } from "@mobilecoin-ts/operations";
import {
  accountInfoFile,
  createSignerSecrets,
  importSignerSecrets,
  type SignerSecrets,
  signerAccountInfo,
  signerSecretsFile,
} from "@mobilecoin-ts/transaction";
import type { CommandContext } from "../../../context/command-context.ts";
import { createSecretFile } from "../../../files/output-file.ts";
import { readPhraseOrKeyFile, warnOfShortPhrase } from "../../../terminal/phrase-input.ts";
import { printLine } from "../../../terminal/terminal.ts";
import { readAccountPassphrase } from "../../../wallet/account-passphrase.ts";
import {
  decryptKeyFile,
  type EncryptedKeyFile,
  encryptKeyFile,
  isEncryptedKeyFile,
  parseEncryptedKeyFile,
} from "../../../wallet/encrypted-key-file.ts";

/** The options of the commands that create a secrets file. */
export interface NewSecretsOptions {
  readonly output: string;
  readonly passphraseFile?: string;
  readonly unencrypted?: boolean;
}

/** Writes a secrets file with a new recovery phrase. @throws UserError if the file exists or the passphrase is missing. */
export async function createSecrets(context: CommandContext, options: NewSecretsOptions): Promise<void> {
  checkOptions(options, false);
  await writeSecrets(context, options, createSignerSecrets());
  if (options.unencrypted === true) return;
  printLine(
    context.terminal,
    `The recovery phrase is encrypted in ${options.output}. Back up the file and its passphrase: the account is lost without either.`,
  );
}

/** Works like `createSecrets` for the phrase in `words`, or else for the phrase or secrets file on standard input. */
export async function importSecrets(
  context: CommandContext,
  options: NewSecretsOptions,
  words: readonly string[],
): Promise<void> {
  // Check the name before the user types a recovery phrase.
  requireJson(options.output);
  const text = words.length > 0 ? words.join(" ") : await readPhraseOrKeyFile(context.terminal);
  checkOptions(options, isEncryptedKeyFile(text));
  const { mnemonic } = text.includes("{")
    ? await parseSecrets(context, text, "standard input", options.passphraseFile)
    : { mnemonic: text };
  await writeSecrets(context, options, importSignerSecrets(mnemonic));
  if (words.length > 0) warnOfShortPhrase(context.terminal, text);
}

/**
 * Returns the secrets in a file of either format, and reads the passphrase if it is encrypted.
 *
 * @throws UserError if the passphrase is missing or wrong, or if the file is not a secrets file.
 */
export async function parseSecrets(
  context: CommandContext,
  text: string,
  name: string,
  passphraseFile: string | undefined,
): Promise<SignerSecrets> {
  if (!isEncryptedKeyFile(text)) return signerSecretsFile.parse(text, { name });
  let encrypted: EncryptedKeyFile;
  try {
    encrypted = parseEncryptedKeyFile(text);
  } catch (cause) {
    throw new UserError(`${name} is not a valid encrypted secrets file`, { cause });
  }

  const keyFile = decryptKeyFile(
    encrypted,
    await readAccountPassphrase(context, passphraseFile, name, false),
  );
  // The key files of `mobilecoin account` have the same format, but the signer would ignore their account index.
  if (keyFile.kind === "mnemonic" && keyFile.accountIndex === 0) return { mnemonic: keyFile.mnemonic };
  throw new UserError(`${name} is not for account 0 of a recovery phrase`, {
    advice: 'enter the recovery phrase in "mobilecoin signer import", and select its account with --account',
  });
}

/** Checks the name of one of the signer's files. @throws UserError unless it ends in `.json`. */
export function requireJson(path: string): void {
  if (/\.json$/i.test(path)) return;
  throw new UserError(`${path} does not end in .json`, {
    advice: "the signer's files are JSON and must have the .json extension",
  });
}

function checkOptions(
  { output, passphraseFile, unencrypted }: NewSecretsOptions,
  decryptsInput: boolean,
): void {
  requireJson(output);
  if (unencrypted !== true || passphraseFile === undefined || decryptsInput) return;
  throw new UserError("--passphrase-file has no effect with --unencrypted", {
    advice: "omit one of the two options; nothing was written",
    exitCode: 2,
  });
}

/** Writes a secrets file that only its owner can read. Never overwrites an existing file. */
async function writeSecrets(
  context: CommandContext,
  { output, passphraseFile, unencrypted }: NewSecretsOptions,
  secrets: SignerSecrets,
): Promise<void> {
  if (unencrypted === true) return createSecretFile(output, formatUnencrypted(secrets));
  const passphrase = await readAccountPassphrase(context, passphraseFile, output, true);
  createSecretFile(
    output,
    encryptKeyFile({ kind: "mnemonic", mnemonic: secrets.mnemonic, accountIndex: 0 }, passphrase),
  );
}

function formatUnencrypted(secrets: SignerSecrets): string {
  // full-service's signer requires the public account information next to the phrase.
  const accountInfo = parseJson(accountInfoFile.format(signerAccountInfo(secrets)));
  return formatJson(
    new Map([...mapOf(parseJson(signerSecretsFile.format(secrets))), ["account_info", accountInfo]]),
  );
}
