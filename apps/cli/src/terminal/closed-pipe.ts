import type { Writable } from "node:stream";

const closedPipes = new WeakSet<object>();

/**
 * Discards output once its reader has closed the pipe, as `| head` does, or its terminal has closed. The command
 * continues, so that it finishes a payment and exits with its own status. A command that streams its output, such as
 * `dump-ledger`, stops early with status 0.
 */
export function tolerateClosedPipe(stream: Writable): void {
  stream.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== ("isTTY" in stream ? "EIO" : "EPIPE")) throw error;
    closedPipes.add(error);
  });
}

/** Returns whether an error comes from writing to a closed output pipe. Such an error does not change the exit status. */
export function isClosedPipe(failure: unknown): boolean {
  return failure instanceof Error && closedPipes.has(failure);
}
