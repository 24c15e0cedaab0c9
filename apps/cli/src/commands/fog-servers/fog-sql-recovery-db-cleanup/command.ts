import { createLogger } from "@mobilecoin-ts/service";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples } from "../../../options/shared-options.ts";
import {
  addDatabaseOptions,
  type DatabaseOptions,
  EXAMPLE_DATABASE_FLAG,
  recoveryDatabase,
} from "../../../server/database-options.ts";
import { printLine } from "../../../terminal/terminal.ts";

/** How long an ingest invocation must be unused before it is decommissioned. */
const UNUSED_SECONDS = 2 * 24 * 3600;

interface CleanupOptions extends DatabaseOptions {
  readonly dryRun?: boolean;
}

/**
 * Adds `mobilecoin fog-sql-recovery-db-cleanup`, which reduces the number of search keys that wallets query (06 section
 * 2.11.4).
 */
export function addCleanupCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-sql-recovery-db-cleanup")
    .description(
      "decommission egress keys that have been unused for two days, so that wallets stop querying them",
    )
    .option(
      "--egress-keys",
      "accepted for compatibility with the reference implementation; egress keys are always cleaned up",
    )
    .option("--dry-run", "list the expired ingest invocations without changing anything");
  addDatabaseOptions(command)
    .addHelpText(
      "after",
      examples(`mobilecoin fog-sql-recovery-db-cleanup --egress-keys --dry-run ${EXAMPLE_DATABASE_FLAG}`),
    )
    .action(async (options: CleanupOptions) => {
      await using database = await recoveryDatabase(
        options,
        createLogger({ name: "mc_fog_recovery", level: "warn" }),
      );
      const invocations = await database.expiredInvocations(UNUSED_SECONDS);
      for (const invocation of invocations) {
        if (options.dryRun !== true) await database.decommissionIngestInvocation(invocation);
        printLine(
          terminal,
          `${options.dryRun === true ? "would decommission" : "decommissioned"} ingest invocation ${invocation}`,
        );
      }
      if (invocations.length === 0)
        printLine(terminal, "No egress keys have been idle for two days or more.");
    });
}
