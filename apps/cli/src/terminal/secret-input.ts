import { once } from "node:events";
import { createInterface } from "node:readline";
import { type Readable, Writable } from "node:stream";
import { decodeText } from "@mobilecoin-ts/documents";
import { CliError } from "../core/cli-error.ts";
import type { Terminal } from "./terminal.ts";

/**
 * The maximum input size, in bytes. A recovery phrase is a few hundred bytes long, and a key file is a few thousand.
 */
const MAX_BYTES = 1024 * 1024;

/** The maximum gap between lines that were pasted together, in milliseconds. */
const PASTE_PAUSE_MS = 150;

const MORE = "\nThe input is incomplete. Keep typing, or press Enter to finish. ";

const INTERRUPTED = 130;

/** The subset of standard input that `readSecret` needs. */
export type SecretSource = Readable & { readonly isTTY?: boolean };

/**
 * Reads a secret from standard input. On a terminal, prompts for the secret without echoing it. A file or pipe is read
 * to the end, no matter how long that takes.
 *
 * @param isComplete Returns whether the text entered so far is complete.
 * @throws CliError on Ctrl-C; DocumentError if the input is not valid text
 */
export async function readSecret(
  question: string,
  isComplete: (text: string) => boolean,
  { err }: Pick<Terminal, "err">,
  input: SecretSource = process.stdin,
): Promise<string> {
  if (input.isTTY !== true) return readToEnd(input);
  err.write(question);
  try {
    return await readHiddenInput(input, isComplete, () => err.write(MORE));
  } finally {
    err.write("\n");
  }
}

async function readToEnd(input: SecretSource): Promise<string> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of input) {
    const bytes = Buffer.from(chunk);
    chunks.push(bytes);
    length += bytes.length;
    // Stop reading as soon as the limit is exceeded. `decodeText` rejects the oversized input below.
    if (length > MAX_BYTES) break;
  }
  return decodeText(Buffer.concat(chunks), { name: "standard input", maxBytes: MAX_BYTES });
}

/**
 * Reads lines until the text is complete and no more pasted lines arrive. An empty line or Ctrl-D also ends the input.
 */
async function readHiddenInput(
  input: SecretSource,
  isComplete: (text: string) => boolean,
  askForMore: () => void,
): Promise<string> {
  const nullStream = new Writable({ write: (_chunk, _encoding, done) => done() });
  const lines = createInterface({ input, output: nullStream, terminal: true, historySize: 0 });
  let text = "";
  let pause: NodeJS.Timeout | undefined;
  let isInterrupted = false;
  lines.on("line", (line) => {
    clearTimeout(pause);
    if (line.trim() === "" && text !== "") return lines.close();
    text += `${line}\n`;
    pause = setTimeout(() => {
      if (isComplete(text)) lines.close();
      else askForMore();
    }, PASTE_PAUSE_MS);
  });
  lines.once("SIGINT", () => {
    isInterrupted = true;
    lines.close();
  });
  await once(lines, "close");
  clearTimeout(pause);
  if (!isInterrupted) return text;
  throw new CliError("stopped", { advice: "nothing was changed", exitCode: INTERRUPTED });
}

/** Prompts for one line without echoing it. */
export async function promptSecret(question: string, terminal: Terminal): Promise<string> {
  return withoutLineEnd(await readSecret(question, (text) => text.includes("\n"), terminal, terminal.input));
}

/** Prompts for a new passphrase twice. @throws CliError if the entries differ. */
export async function promptWithConfirmation(question: string, terminal: Terminal): Promise<string> {
  const passphrase = await promptSecret(question, terminal);
  if ((await promptSecret("Repeat the passphrase: ", terminal)) === passphrase) return passphrase;
  throw new CliError("the two passphrases differ", { advice: "nothing was changed; run the command again" });
}

export function withoutLineEnd(text: string): string {
  return text.replace(/\r?\n$/, "");
}
