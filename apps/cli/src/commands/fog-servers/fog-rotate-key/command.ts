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

const HELP = `
Every new server and at least one old server must respond, and the new server's ledger must be current. An old server
can restart or fail over while the command waits, and an enabled overseer cannot harm it.

To rotate with fog-ingest-client, which skips this command's checks, first disable any overseer. Activate a new server
once its ledger is current, and retire the old cluster's active server. Stop the old servers only once
get-ingress-public-key-records --include-retired shows that the old key's last_scanned_block has reached its
pubkey_expiry. To close a Fog permanently, follow the same steps without a new server.

To roll back while the old servers are running, unretire one of them, and activate it if all are idle. Check that
get-ingress-public-key-records lists the old key again. Then retire the new key, and wait until it has reached its
expiry. Report it as lost only if no server has it anymore.`;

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
    .addHelpText("after", HELP)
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
