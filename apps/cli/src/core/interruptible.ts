import { UserError } from "@mobilecoin-ts/operations";
import { onStopSignal } from "@mobilecoin-ts/service/client";

/** The exit status after Ctrl-C. */
export const INTERRUPTED = 130;

/**
 * Runs `work` and passes it a signal that is aborted on Ctrl-C, so that the work can stop at a safe point. A second
 * Ctrl-C exits immediately.
 */
export async function interruptible<T>(
  advice: string,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const controller = new AbortController();
  using _ = onStopSignal((isRepeat) => {
    if (isRepeat) process.exit(INTERRUPTED);
    controller.abort(new UserError("stopped", { advice, exitCode: INTERRUPTED }));
  });
  return await work(controller.signal);
}
