import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "@mobilecoin-ts/operations";
import { type StoreLocation, WalletServiceError, walletServiceExists } from "@mobilecoin-ts/wallet-service";
import { promptSecret, promptWithConfirmation, withoutLineEnd } from "../../../terminal/secret-input.ts";
import { normalizePassphrase } from "../../../terminal/secret-text.ts";
import type { Terminal } from "../../../terminal/terminal.ts";

/** The environment variables from which full-service reads the current and the new passphrase. */
const VARIABLE = "MC_PASSWORD";
const NEW_VARIABLE = "MC_CHANGED_PASSWORD";

/** Passphrases to try in order. A new store is encrypted with the first. */
export type Passphrases = readonly [string, ...string[]];

/**
 * Reads the wallet service's passphrase from a file, the environment or the terminal. The passphrase is never accepted
 * as a command-line argument, because other users of the machine can read arguments. Returns the normalized passphrase,
 * followed by the unnormalized form if it differs. Release 0.2 encrypted stores with the unnormalized form.
 *
 * @param alternative Advice about running the command without a passphrase.
 * @throws UserError if no passphrase is provided, or if the store is new and the passphrase from the file or terminal is
 *   empty.
 */
export async function readPassphrases(
  location: StoreLocation,
  file: string | undefined,
  terminal: Terminal,
  alternative?: string,
): Promise<Passphrases> {
  const variable = file === undefined ? process.env[VARIABLE] : undefined;
  // Checked only if needed, because a standby must be able to start while its database is unreachable.
  const isNew = async () => !(await walletServiceExists(location));
  let text: string;
  if (file !== undefined) text = withoutLineEnd(readTextFile(file));
  else if (variable !== undefined) text = variable;
  else if (process.stdin.isTTY !== true) {
    throw new UserError("the wallet service has no passphrase", {
      advice: `pass --passphrase-file, or set ${VARIABLE}${alternative === undefined ? "" : `; ${alternative}`}`,
    });
  } else if (await isNew())
    text = await promptWithConfirmation("Passphrase for the new wallet service: ", terminal);
  else text = await promptSecret("Passphrase: ", terminal);

  const passphrase = normalizePassphrase(text);
  if (passphrase === "") {
    // Allow an empty environment variable, because full-service users set it that way to run without encryption.
    if (variable === undefined && (await isNew())) throw emptyPassphrase(file);
    terminal.err.write(
      "warning: the passphrase is empty, so anyone who can read the wallet's files can spend its funds; " +
        "set one with: mobilecoin wallet-service change-passphrase\n",
    );
  }
  return passphrase === text ? [passphrase] : [passphrase, text];
}

/** Reads the passphrase that replaces the current one. @throws UserError if it is missing or empty. */
export async function readNewPassphrase(file: string | undefined, terminal: Terminal): Promise<string> {
  let text = file === undefined ? process.env[NEW_VARIABLE] : readTextFile(file);
  if (text === undefined && process.stdin.isTTY === true)
    text = await promptWithConfirmation("New passphrase: ", terminal);
  if (text === undefined) {
    throw new UserError("no new passphrase was provided", {
      advice: `pass --new-passphrase-file, or set ${NEW_VARIABLE}`,
    });
  }
  const passphrase = normalizePassphrase(text);
  if (passphrase === "") throw emptyPassphrase(file);
  return passphrase;
}

/**
 * Returns the new passphrase if the environment requests a passphrase change at startup. As in full-service, the
 * variables for both the current and the new passphrase must be set.
 */
export function changedPassphrase(file: string | undefined): string | undefined {
  const [current, changed] = [VARIABLE, NEW_VARIABLE].map((name) =>
    normalizePassphrase(process.env[name] ?? ""),
  );
  return file === undefined && current !== "" && changed !== "" ? changed : undefined;
}

/**
 * Calls `open` with each passphrase in turn until it finds the correct one, and returns the result. If no call
 * succeeds, throws the error from the last call.
 */
export async function tryPassphrases<T>(
  [passphrase, next, ...rest]: Passphrases,
  open: (passphrase: string) => T | Promise<T>,
): Promise<T> {
  try {
    return await open(passphrase);
  } catch (error) {
    const isWrong = error instanceof WalletServiceError && error.code === "WrongPassphrase";
    if (!isWrong || next === undefined) throw error;
    return tryPassphrases([next, ...rest], open);
  }
}

function emptyPassphrase(file: string | undefined): UserError {
  return new UserError(`the passphrase${file === undefined ? "" : ` in ${file}`} is empty`, {
    advice: "enter a non-empty passphrase to encrypt the wallet's keys; nothing was changed",
  });
}
