import { once } from "node:events";
import type { Readable, Writable } from "node:stream";
import { decodeText } from "@mobilecoin-ts/documents";
import { UserError } from "@mobilecoin-ts/operations";
import { openLineReader } from "./line-reader.ts";
import type { Terminal } from "./terminal.ts";

/**
 * The maximum input size, in bytes. A recovery phrase is a few hundred bytes long, and a key file is a few thousand.
 */
const MAX_BYTES = 1024 * 1024;

/** The maximum gap between lines that were pasted together, in milliseconds. */
const PASTE_PAUSE_MS = 150;

const INTERRUPTED = 130;

interface SecretPrompt {
  readonly question: string;
  /** Returns a follow-up question if the text may be incomplete (default: any line is complete). */
  readonly askForMore?: (text: string) => string | undefined;
  /** The time to wait for further lines before the text is checked, in milliseconds. */
  readonly pauseMs?: number;
}

/**
 * Reads a secret from standard input. On a terminal, prompts for the secret without echoing it. A file or pipe is read
 * to the end, no matter how long that takes.
 *
 * @throws UserError on Ctrl-C; DocumentError if the input is not valid text
 */
export function readSecret(prompt: SecretPrompt, { err, input = process.stdin }: Terminal): Promise<string> {
  return input.isTTY === true ? readHiddenInput(prompt, input, err) : readToEnd(input);
}

async function readToEnd(input: Readable): Promise<string> {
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
 * Reads lines until the text is complete and no more pasted lines arrive. An empty line or Ctrl-D ends incomplete text
 * only in response to the follow-up question about exactly that text.
 */
async function readHiddenInput(
  prompt: SecretPrompt,
  input: Readable,
  err: Writable,
  earlierText = "",
): Promise<string> {
  const { askForMore, pauseMs = PASTE_PAUSE_MS } = prompt;
  let { question } = prompt;
  let text = earlierText;
  let textAtQuestion = text;
  let pause: NodeJS.Timeout | undefined;
  let isInterrupted = false;
  const findFollowUp = () => (text === textAtQuestion ? undefined : askForMore?.(text));

  // Turn off the echo before the question appears.
  const lines = openLineReader({ input, onResume: repeatQuestion });
  err.write(question);

  function repeatQuestion(): void {
    if (lines.line !== "") err.write("Continue where you stopped, or press Ctrl-U to clear the line.\n");
    err.write(question);
  }

  function checkText(): void {
    // The next line has started, or a paste did not end with a line break.
    if (lines.line.trim() !== "") return;
    const followUp = findFollowUp();
    if (followUp === undefined) {
      lines.close();
      return;
    }
    question = followUp;
    textAtQuestion = text;
    err.write(`\n${question}`);
  }

  lines.on("line", (line) => {
    if (line.trim() !== "" || text === "") text += `${line}\n`;
    clearTimeout(pause);
    pause = setTimeout(checkText, pauseMs);
  });
  lines.once("SIGINT", () => {
    isInterrupted = true;
    lines.close();
  });
  await once(lines, "close");
  clearTimeout(pause);
  err.write("\n");

  if (!isInterrupted) {
    const followUp = findFollowUp();
    if (followUp === undefined) return text;
    // Ctrl-D closed the reader before the user saw the follow-up question.
    if (input.readable) return readHiddenInput({ ...prompt, question: followUp }, input, err, text);
  }
  throw new UserError("stopped", { advice: "nothing was changed", exitCode: INTERRUPTED });
}

/** Prompts for one line without echoing it. */
export async function promptSecret(question: string, terminal: Terminal): Promise<string> {
  return withoutLineEnd(await readSecret({ question }, terminal));
}

/** Prompts for a new passphrase twice. @throws UserError if the entries differ. */
export async function promptWithConfirmation(question: string, terminal: Terminal): Promise<string> {
  const passphrase = await promptSecret(question, terminal);
  if ((await promptSecret("Repeat the passphrase: ", terminal)) === passphrase) return passphrase;
  throw new UserError("the two passphrases differ", { advice: "nothing was changed; run the command again" });
}

export function withoutLineEnd(text: string): string {
  return text.replace(/\r?\n$/, "");
}
