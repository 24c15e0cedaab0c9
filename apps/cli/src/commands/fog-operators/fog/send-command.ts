import { type ControlCommand, findControl, sendControl } from "@mobilecoin-ts/operations/fog-host/control";
import { interruptible } from "../../../core/interruptible.ts";
import { confirm, isInteractive } from "../../../terminal/confirm.ts";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";

/** Runs a rotation or a restore in a directory's `fog run`, and prints its steps. @throws UserError; SiteError */
export async function sendCommand(
  directory: string,
  command: ControlCommand,
  terminal: Terminal,
  isConfirmed = false,
): Promise<void> {
  const control = await findControl(directory);
  await interruptible("repeat the command to continue", (signal) =>
    sendControl(control, command, {
      print: (line) => printLine(terminal, line),
      confirm: async () =>
        isConfirmed ||
        (isInteractive(terminal) && (await confirm(terminal, "This cannot be undone. Continue?", signal))),
      signal,
    }),
  );
}
