import { onStopSignal } from "@mobilecoin-ts/service";
import { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { describeFailure } from "../../../core/describe-failure.ts";
import { isInBackground, waitForForeground } from "../../../terminal/foreground.ts";
import { openLineReader } from "../../../terminal/line-reader.ts";
import { printLine } from "../../../terminal/terminal.ts";
import { addDevnetControlCommands } from "./control.ts";
import { splitWords } from "./split-words.ts";

/** Runs one command entered at the prompt. */
export type RunLine = (args: readonly string[], context: CommandContext) => Promise<void>;

const HINT =
  'Try: send --from devnet-0 --to devnet-1 --amount 12.5   ("help" lists commands, "status" shows nodes, "exit" quits)';

/** The text before the arguments in a pasted line: a shell's `$`, this prompt, or a way to run `mobilecoin`. */
const PASTED_PREFIX =
  /^\s*(?:\$\s+)?(?:npm run mobilecoin --|(?:(?:npx|bunx|yarn|pnpm)\s+(?:(?:-\S+|run|exec)\s+)*)?mobilecoin(?:-ts|>)?)(?:\s+|$)/;

/**
 * Returns the `mobilecoin` arguments for a line. The words `mobilecoin` and `devnet` are optional.
 *
 * @throws UserError if a quotation mark is not closed
 */
export function parsePromptLine(line: string, context: CommandContext): string[] {
  const words = splitWords(line.replace(PASTED_PREFIX, ""));
  if (words.length === 0 && PASTED_PREFIX.test(line)) return ["help"];
  // This process runs the network, so it cannot wait for the network to stop.
  if (/^(?:devnet )?stop$/.test(words.join(" "))) return ["exit"];

  const devnet = new Command();
  addDevnetControlCommands(devnet, context);
  const isDevnetCommand = (word?: string) => devnet.commands.some((command) => command.name() === word);
  if (words[0] === "help" && isDevnetCommand(words[1])) return ["devnet", ...words.slice(1), "--help"];
  return isDevnetCommand(words[0]) ? ["devnet", ...words] : words;
}

/**
 * Runs the prompt until end of input, `exit`, or Ctrl-C. Returns "endOfInput" if a file or a pipe ended without `exit`.
 *
 * @param lastLines The lines to print immediately before the first prompt.
 */
export async function runPrompt(
  context: CommandContext,
  runLine: RunLine,
  lastLines: readonly string[],
): Promise<"endOfInput" | "stopped"> {
  const isTerminal = process.stdin.isTTY === true;
  const stopped = new AbortController();
  let isBusy = false;
  using _ = onStopSignal((_again, signal) => {
    if (signal === "SIGTERM" || !isTerminal || !isBusy) stopped.abort();
  });
  for (const line of isTerminal ? [HINT, ...lastLines] : lastLines) printLine(context.terminal, line);
  if (isTerminal) await waitForForeground(stopped.signal);
  if (stopped.signal.aborted) return "stopped";

  const lines = openLineReader({
    input: process.stdin,
    output: isTerminal ? process.stdout : undefined,
    signal: stopped.signal,
    runsInBackground: true,
  });
  let isClosed = false;
  /** The start of a command whose lines end with a backslash. */
  let continued = "";
  lines.once("close", () => {
    isClosed = true;
  });
  // The prompt receives Ctrl-C first. Forward it to the running command, if there is one.
  lines.on("SIGINT", () => {
    if (isBusy) process.emit("SIGINT");
    else lines.close();
  });
  if (isTerminal) {
    lines.setPrompt("mobilecoin> ");
    lines.prompt();
  }
  try {
    for await (const line of lines) {
      const text = continued + line;
      continued = /\s\\$/.test(text) ? text.slice(0, -1) : "";
      if (continued !== "") continue;
      try {
        const words = parsePromptLine(text, context);
        if (words[0] === "exit" || words[0] === "quit") return "stopped";
        isBusy = true;
        if (words.length > 0) await runLine(words, context);
      } catch (failure) {
        // A failed command does not stop the network. If there is no terminal, the exit code reports the failure.
        context.terminal.err.write(`${describeFailure(failure)}\n`);
        if (!isTerminal) process.exitCode = 1;
      } finally {
        isBusy = false;
      }
      if (isTerminal && !isClosed && !isInBackground()) lines.prompt();
    }
    return isTerminal || stopped.signal.aborted ? "stopped" : "endOfInput";
  } finally {
    lines.close();
  }
}
