import type { Interface } from "node:readline";
import { ReadStream } from "node:tty";
import { UserError } from "@mobilecoin-ts/operations";
import { INTERRUPTED } from "../core/interruptible.ts";
import { openLineReader } from "./line-reader.ts";
import type { Terminal } from "./terminal.ts";

/** The time that a terminal gets to deliver the keys that it has buffered, in milliseconds. */
const TYPED_KEYS_MS = 50;

/** Returns whether the terminal is interactive, meaning that a user can both see a prompt and respond to it. */
export function isInteractive({ err, input = process.stdin }: Terminal): boolean {
  return err.isTTY === true && input.isTTY === true;
}

/**
 * Asks a question on standard error and returns true if the answer is "y" or "yes". Returns false if `signal` aborts.
 *
 * @throws UserError with exit status 130 on Ctrl-C
 */
export async function confirm(terminal: Terminal, question: string, signal?: AbortSignal): Promise<boolean> {
  return /^y(?:es)?$/i.test(await ask(terminal, `${question} [y/N] `, signal));
}

/**
 * Prompts like `confirm`, and returns the trimmed answer, or an empty string if there is none. On a terminal, it ignores
 * the keys that were pressed before the prompt appeared, because the user had not yet seen what they would confirm.
 */
export async function ask(
  { err, input = process.stdin }: Terminal,
  prompt: string,
  signal?: AbortSignal,
): Promise<string> {
  // An earlier prompt may have read the input to its end, which readline would wait for forever.
  if (!input.readable) return "";
  if (input instanceof ReadStream) {
    const discarding = openLineReader({ input, signal, onResume: () => {} });
    if ((await readUntil(discarding, err, waitForTypedKeys)) === undefined) return "";
  }
  const lines = openLineReader({ input, output: err, signal });
  const answer = await readUntil<string>(lines, err, (finish) => lines.question(prompt, finish));
  return answer?.trim() ?? "";
}

function waitForTypedKeys(finish: (result: true) => void): void {
  // Even if the timer fires late, the event loop polls for input before it runs an immediate.
  setTimeout(() => setImmediate(finish, true), TYPED_KEYS_MS);
}

/**
 * Reads until `start` reports a result, and closes the reader. Returns undefined if the reader closes first.
 *
 * @throws UserError on Ctrl-C
 */
function readUntil<Result>(
  lines: Interface,
  err: Terminal["err"],
  start: (finish: (result: Result) => void) => void,
): Promise<Result | undefined> {
  return new Promise((resolve, reject) => {
    const onUnanswered = () => {
      err.write("\n");
      resolve(undefined);
    };
    lines.once("close", onUnanswered);
    lines.once("SIGINT", () => {
      reject(new UserError("stopped", { advice: "nothing was changed", exitCode: INTERRUPTED }));
      lines.close();
    });
    start((result) => {
      lines.off("close", onUnanswered).close();
      resolve(result);
    });
  });
}
