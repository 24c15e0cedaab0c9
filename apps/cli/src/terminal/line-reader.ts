import { createInterface, type Interface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { ReadStream } from "node:tty";
import { UserError } from "@mobilecoin-ts/operations";
import { getRawStream } from "./escape-controls.ts";
import { isInBackground, waitForForeground } from "./foreground.ts";

interface LineReaderOptions {
  readonly input: Readable & { readonly isTTY?: boolean };
  /** The stream that shows the prompt and the typed text. Without it, nothing is echoed. */
  readonly output?: Writable | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Shows the prompt again after Ctrl-Z and `fg` (default: redraw the current line). */
  readonly onResume?: () => void;
  /** Whether the process has other work, which must continue after Ctrl-Z and `bg`. By default, it stops until `fg`. */
  readonly runsInBackground?: boolean;
}

/** The inputs that have a reader. If an input had two, one could echo the secret that the other reads. */
const busyInputs = new WeakSet<Readable>();

/**
 * Returns a line reader that keeps working after Ctrl-Z and `fg`. Every prompt uses it.
 *
 * @throws UserError if another prompt is reading the input
 */
export function openLineReader(options: LineReaderOptions): Interface {
  const { input, output, signal } = options;
  if (busyInputs.has(input)) {
    throw new UserError("this command needs to ask for input, but another prompt is using the terminal", {
      advice: "run the command in another terminal",
    });
  }
  const lines = createInterface(
    output === undefined
      ? { input, signal, terminal: input.isTTY === true, historySize: 0 }
      : { input, signal, output: getRawStream(output) },
  );
  busyInputs.add(input);
  lines.once("close", () => busyInputs.delete(input));
  if (input instanceof ReadStream && lines.terminal) handleJobControl(lines, input, options);
  return lines;
}

/** Replaces readline's handling of Ctrl-Z, which stops only this process and leaves the input paused after `fg`. */
function handleJobControl(lines: Interface, input: ReadStream, options: LineReaderOptions): void {
  const { onResume = () => lines.prompt(true), runsInBackground = false } = options;
  const mustLeaveTerminal = () => runsInBackground && isInBackground();
  const closed = new AbortController();
  let isWaiting = false;

  lines.on("SIGTSTP", () => {
    input.setRawMode(false);
    // Stop the whole job, as a terminal does. Otherwise, the shell would keep waiting for a parent such as npx.
    process.kill(0, "SIGTSTP");
    // Without job control, the signal is discarded and no SIGCONT follows.
    if (mustLeaveTerminal()) input.pause();
    else input.setRawMode(true);
  });

  const resume = async () => {
    if (isWaiting) return;
    if (mustLeaveTerminal()) {
      isWaiting = true;
      input.pause();
      await waitForForeground(closed.signal);
      isWaiting = false;
      if (closed.signal.aborted) return;
    }
    if (runsInBackground) input.resume();
    // If another process stopped this one, the shell has reset the terminal, but Node.js still considers it raw.
    input.setRawMode(false).setRawMode(true);
    onResume();
  };
  process.on("SIGCONT", resume);
  lines.once("close", () => {
    process.off("SIGCONT", resume);
    closed.abort();
  });
}
