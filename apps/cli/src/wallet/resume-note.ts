import { UserError } from "@mobilecoin-ts/operations";
import { abortable } from "@mobilecoin-ts/runtime";
import { type Terminal, writeAndWait } from "../terminal/terminal.ts";

/** The instructions for resuming a command that moves funds. */
export interface ResumeNote {
  readonly advice: string;
  /** Whether the advice contains a generated key or nonce, without which a repeated command moves the funds again. */
  readonly isRequired?: boolean;
}

/**
 * Prints how to resume a command, and waits until the line has left the process. Call it before the first submission,
 * because a command cannot report anything once it is killed, or once Ctrl-C has stopped the reader of its pipe.
 *
 * @throws UserError if a required note cannot be written. Throws the signal's reason if it aborts.
 */
export async function printResumeNote(
  { err }: Terminal,
  note: ResumeNote,
  signal: AbortSignal,
): Promise<void> {
  const written = writeAndWait(err, `note: if this command is interrupted, ${note.advice}\n`).catch(() => {
    // Any other command is safe to repeat unchanged.
    if (note.isRequired)
      throw new UserError("cannot write to standard error", { advice: "this command sent nothing" });
  });
  await abortable(written, signal);
}
