import type { DirectoryOptions } from "@mobilecoin-ts/operations/fog-host/setup";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { INTERRUPTED } from "../../../core/interruptible.ts";
import { addJsonOption } from "../../../options/shared-options.ts";
import { getRawStream } from "../../../terminal/escape-controls.ts";
import { PROBLEMS_FOUND } from "../../../terminal/format-finding.ts";
import { directoryOption } from "./directory-option.ts";

const EXIT_GRACE_MS = 500;

/** Adds `mobilecoin fog status`. */
export function addStatusCommand(fog: Command, { terminal }: CommandContext): void {
  addJsonOption(
    fog
      .command("status")
      .description("check that users can be paid and can sync, and that failover would work")
      .addOption(directoryOption()),
  )
    .addHelpText(
      "after",
      `
Run it on each host. It queries the other hosts, verifies a report and syncs a throwaway account through the public URL, and changes nothing.

Exit status: 0 if no problems are found, ${PROBLEMS_FOUND} if any are, and ${INTERRUPTED} after Ctrl-C.
`,
    )
    .action(async ({ dir, json = false }: DirectoryOptions & { readonly json?: boolean }) => {
      const { showStatus } = await import("./show-status.ts");
      if (!(await showStatus(dir, terminal, json))) process.exitCode = PROBLEMS_FOUND;
      // A cancelled attempt to connect to a silent address keeps the process alive until the kernel's timeout.
      if (getRawStream(terminal.out) === process.stdout)
        process.stdout.write("", () => setTimeout(() => process.exit(), EXIT_GRACE_MS).unref());
    });
}
