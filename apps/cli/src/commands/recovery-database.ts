import { createLogger } from "@mobilecoin-ts/service";
import type { Command } from "commander";
import type { CommandContext } from "../command-context.ts";
import { printLine } from "../terminal.ts";
import { addDatabaseOptions, type DatabaseOptions, recoveryDatabase } from "./database-options.ts";
import { examples } from "./shared-options.ts";

/** How long an ingest invocation must be unused before it is decommissioned. */
const UNUSED_SECONDS = 2 * 24 * 3600;

const DATABASE = "--database-url postgres://fog@localhost/recovery";

/** Adds `mobilecoin fog-sql-recovery-db-migrations`, which creates the recovery database tables (06 section 2.11.1). */
export function addMigrationsCommand(program: Command, { terminal }: CommandContext): void {
  addDatabaseOptions(program.command("fog-sql-recovery-db-migrations"))
    .description("create or migrate the tables of the Fog recovery database")
    .addHelpText("after", examples(`mobilecoin fog-sql-recovery-db-migrations ${DATABASE}`))
    .action(async (options: DatabaseOptions) => {
      await using database = recoveryDatabase(
        options,
        createLogger({ name: "mc_fog_recovery", level: "warn" }),
      );
      const steps = await database.migrate();
      printLine(terminal, steps === 0 ? "The tables are up to date." : "The tables were brought up to date.");
    });
}

interface CleanupOptions extends DatabaseOptions {
  readonly dryRun?: boolean;
}

/**
 * Adds `mobilecoin fog-sql-recovery-db-cleanup`, which reduces the search keys that wallets query (06 section 2.11.4).
 */
export function addCleanupCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-sql-recovery-db-cleanup")
    .description(
      "decommission egress keys that have been unused for two days, so that wallets stop querying them",
    )
    .option(
      "--egress-keys",
      "accepted for compatibility with the reference; egress keys are always cleaned up",
    )
    .option("--dry-run", "list the expired ingest invocations without changing anything");
  addDatabaseOptions(command)
    .addHelpText(
      "after",
      examples(`mobilecoin fog-sql-recovery-db-cleanup --egress-keys --dry-run ${DATABASE}`),
    )
    .action(async (options: CleanupOptions) => {
      await using database = recoveryDatabase(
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
      if (invocations.length === 0) printLine(terminal, "No egress key has been unused for two days.");
    });
}
