import { type ControlCommand, sendControl } from "@mobilecoin-ts/fog-site/internal";
import { PARTIAL_DUMP } from "@mobilecoin-ts/recovery/internal";
import { CliError } from "../../core/cli-error.ts";
import { interruptible } from "../../core/interruptible.ts";
import { confirm, isInteractive } from "../../terminal/confirm.ts";
import { printLine, type Terminal } from "../../terminal/terminal.ts";
import { isPartialDump } from "../doctor/check-database.ts";
import { readSiteSettings } from "./site/read-settings.ts";

const DATABASE_TIMEOUT_MS = 5_000;

/** Runs a rotation or a restore in a directory's `fog run`, and prints its steps. @throws CliError; SiteError */
export async function sendCommand(
  directory: string,
  command: ControlCommand,
  terminal: Terminal,
  isConfirmed = false,
): Promise<void> {
  const { files, database } = await readSiteSettings(directory);
  // The host reports an unreachable database itself.
  if (database !== undefined && (await isPartialDump(database.url, DATABASE_TIMEOUT_MS).catch(() => false)))
    throw new CliError(PARTIAL_DUMP.problem, { advice: PARTIAL_DUMP.fix });
  await interruptible("repeat the command to continue", (signal) =>
    sendControl(files.control, command, {
      print: (line) => printLine(terminal, line),
      confirm: async () =>
        isConfirmed ||
        (isInteractive(terminal) && (await confirm(terminal, "This cannot be undone. Continue?", signal))),
      signal,
    }),
  );
}
