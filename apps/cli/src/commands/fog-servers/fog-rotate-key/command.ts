import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples } from "../../../options/shared-options.ts";
import { EXAMPLE_DATABASE_FLAG } from "../../../server/database-options.ts";
import {
  addProcedureOptions,
  type ProcedureOptions,
  runProcedure,
  uriListOption,
} from "../../../server/fog-procedure.ts";

interface RotateKeyOptions extends ProcedureOptions {
  readonly old: readonly ServiceUri[];
  readonly new: readonly ServiceUri[];
}

/** Adds `mobilecoin fog-rotate-key`, which moves Fog to a new ingest cluster and its key. */
export function addFogRotateKeyCommand(program: Command, { terminal }: CommandContext): void {
  const cluster = (flags: string, description: string) =>
    uriListOption(flags, "fogIngest", description).makeOptionMandatory();
  const command = program
    .command("fog-rotate-key")
    .description(
      "activate a new Fog ingest cluster, retire the old cluster's key and wait until it is finished; safe to interrupt and repeat",
    )
    .addOption(cluster("--old <uri...>", "all ingest servers of the cluster that holds the published key"))
    .addOption(cluster("--new <uri...>", "all ingest servers of the new cluster"));
  addProcedureOptions(command)
    .addHelpText(
      "after",
      examples(
        "mobilecoin fog-rotate-key --old insecure-fog-ingest://ingest1:3226/,insecure-fog-ingest://ingest2:3226/ \\\n" +
          "      --new insecure-fog-ingest://ingest3:3226/,insecure-fog-ingest://ingest4:3226/ \\\n" +
          `      ${EXAMPLE_DATABASE_FLAG}`,
      ),
    )
    .action(async (options: RotateKeyOptions) => {
      const { rotateKey } = await import("@mobilecoin-ts/fog-ingest/internal");
      return runProcedure(terminal, options, (procedure) =>
        rotateKey(procedure, { oldUris: options.old, newUris: options.new }),
      );
    });
}
