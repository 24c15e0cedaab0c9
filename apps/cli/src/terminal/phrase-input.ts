import { type KeyFile, parseKeyFile } from "@mobilecoin-ts/account";
import { readSecret } from "./secret-input.ts";
import type { Terminal } from "./terminal.ts";

/** The number of words in the longest recovery phrase. */
const MAX_WORDS = 24;

/** The pause before the word count appears, in milliseconds. It is long enough that a double Enter confirms nothing. */
const ROW_PAUSE_MS = 500;

/**
 * Reads a recovery phrase or a key file from standard input. One in ten 24-word phrases starts with a valid shorter
 * phrase, so on a terminal the user must confirm a shorter phrase after seeing its word count.
 *
 * @throws UserError on Ctrl-C; DocumentError if the input is not valid text
 */
export function readPhraseOrKeyFile(terminal: Terminal, label = "Recovery phrase"): Promise<string> {
  const question = `${label} (not shown as you type): `;
  return readSecret({ question, askForMore, pauseMs: ROW_PAUSE_MS }, terminal);
}

/** Prints a warning if a phrase from the command line may be only the first row of a longer one. */
export function warnOfShortPhrase({ err }: Terminal, phrase: string): void {
  const count = countWords(phrase, tryParse(phrase));
  if (count >= MAX_WORDS) return;
  err.write(
    `warning: imported a phrase of ${count} words; if yours has more, this is a different account, so import it again\n`,
  );
}

function askForMore(text: string): string | undefined {
  if (text.includes("{")) {
    const isClosed = text.split("}").length >= text.split("{").length;
    return isClosed ? undefined : "The key file is incomplete. Paste the rest, or press Enter to finish. ";
  }

  const keyFile = tryParse(text);
  if (keyFile !== undefined && keyFile.kind !== "mnemonic") return undefined;
  const count = countWords(text, keyFile);
  if (count < MAX_WORDS)
    return `${count} ${count === 1 ? "word" : "words"} so far. Keep typing, or press Enter if that is the whole phrase. `;
  if (keyFile !== undefined) return undefined;
  // The count may include a title or labels. Stopping here would leave the remaining words to the shell.
  return `These ${count} words are not a valid phrase. Type any remaining words, or press Enter to see the problem. `;
}

function countWords(text: string, keyFile: KeyFile | undefined): number {
  const words = keyFile?.kind === "mnemonic" ? keyFile.mnemonic : text;
  return words.match(/\p{L}+/gu)?.length ?? 0;
}

function tryParse(text: string): KeyFile | undefined {
  try {
    return parseKeyFile(text);
  } catch {
    // The command parses the finished input again, and reports the error.
    return undefined;
  }
}
