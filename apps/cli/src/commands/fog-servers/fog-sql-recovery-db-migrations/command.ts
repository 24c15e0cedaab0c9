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

/** Adds `mobilecoin fog-sql-recovery-db-migrations`, which creates the recovery database tables (06 section 2.11.1). */
export function addMigrationsCommand(program: Command, { terminal }: CommandContext): void {
  addDatabaseOptions(program.command("fog-sql-recovery-db-migrations"))
    .description("create or migrate the tables of the Fog recovery database")
    .addHelpText("after", examples(`mobilecoin fog-sql-recovery-db-migrations ${EXAMPLE_DATABASE_FLAG}`))
    .action(async (options: DatabaseOptions) => {
      await using database = await recoveryDatabase(
        options,
        createLogger({ name: "mc_fog_recovery", level: "warn" }),
      );
      const steps = await database.migrate();
      printLine(terminal, steps === 0 ? "The tables are up to date." : "The tables were brought up to date.");
    });
}
