import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { withEnvironment } from "../../../options/environment.ts";
import { printLine } from "../../../terminal/terminal.ts";

/**
 * Adds `mc-ledger-migration`, which checks that a ledger is readable. If it is not, the error suggests a fix, such as
 * running `mobilecoin ledger convert`.
 */
export function addLedgerMigrationCommand(program: Command, { terminal }: CommandContext): void {
  withEnvironment(program.command("mc-ledger-migration"), { "--ledger-db": "MC_LEDGER_DB" })
    .description(
      "check whether this program can read a ledger, without changing it; to migrate a reference ledger, use: mobilecoin ledger convert",
    )
    .requiredOption("--ledger-db <folder>", "ledger directory")
    .action(async ({ ledgerDb }: { readonly ledgerDb: string }) => {
      const { LEDGER_FORMAT_VERSION } = await import("@mobilecoin-ts/ledger-store");
      const { openLedgerToRead } = await import("../../../terminal/kept-blocks.ts");
      await using store = openLedgerToRead(ledgerDb, terminal);
      printLine(
        terminal,
        `Ledger db is compatible with latest version: ${LEDGER_FORMAT_VERSION}, ${store.blockCount()} blocks`,
      );
    });
}
