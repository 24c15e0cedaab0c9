import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples, parseBlockIndex, parseWholeNumber } from "../../../options/shared-options.ts";
import { EXAMPLE_DATABASE_FLAG } from "../../../server/database-options.ts";
import {
  addProcedureOptions,
  type ProcedureOptions,
  runProcedure,
  uriListOption,
} from "../../../server/fog-procedure.ts";
import { confirm, isInteractive } from "../../../terminal/confirm.ts";

interface RestoreOptions extends ProcedureOptions {
  readonly surviving?: readonly ServiceUri[];
  readonly new?: readonly ServiceUri[];
  readonly consensus: readonly ServiceUri[];
  readonly expiryWindow?: number;
  readonly unknownKeySince?: bigint;
  readonly yes?: boolean;
}

const HELP = `
Run it after every restore of the database (see docs/operators/fog-server-recovery.md#resume-separate-servers). Every
listed consensus node must respond. If the database has no key and none survives, pass the block at which your Fog
started as --unknown-key-since, or wallets must scan from block 1.

If every key since the backup survives, you can use fog-ingest-client instead. For each key that is not retired, or whose
last_scanned_block is below its pubkey_expiry, choose a server that holds it, remove its lost peers with set-peers, and
activate it. Wait until each retired key has reached its expiry, and the current key has reached the last block.`;

/** Adds `mobilecoin fog-restore`, which resumes Fog after its database was restored. */
export function addFogRestoreCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-restore")
    .description(
      "resume Fog on a restored database: rescan with every surviving key, and mark the blocks of lost keys as missed; safe to interrupt and repeat",
    )
    .addOption(
      uriListOption(
        "--surviving <uri...>",
        "fogIngest",
        "all ingest servers whose state files predate the restore",
      ),
    )
    .addOption(
      uriListOption(
        "--new <uri...>",
        "fogIngest",
        "ingest servers that started without state files, for use if the published key is lost",
      ),
    )
    .addOption(
      uriListOption(
        "--consensus <uri...>",
        "consensusClient",
        "consensus nodes that report the network's height",
      ).makeOptionMandatory(),
    )
    .option(
      "--expiry-window <blocks>",
      "expiry window of the lost servers, if it was raised after the backup (default: the largest in the backup or on a listed server)",
      parseWholeNumber(1, Number.MAX_SAFE_INTEGER),
    )
    .option(
      "--unknown-key-since <block>",
      "first block in which a key may have been published that neither the backup nor a state file records",
      parseBlockIndex,
    )
    .option("--yes", "mark keys as lost and blocks as missed without asking");
  addProcedureOptions(command)
    .addHelpText("after", HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin fog-restore --surviving insecure-fog-ingest://ingest2:3226/ --new insecure-fog-ingest://ingest3:3226/ \\\n" +
          `      --consensus mc://node1.example.com,mc://node2.example.com ${EXAMPLE_DATABASE_FLAG}`,
      ),
    )
    .action(async (options: RestoreOptions) => {
      const { restoreFog } = await import("@mobilecoin-ts/fog-ingest/internal");
      const { readNetworkHeight } = await import("@mobilecoin-ts/operations/chain");
      return runProcedure(terminal, options, (procedure) =>
        restoreFog(procedure, {
          survivingUris: options.surviving ?? [],
          newUris: options.new ?? [],
          expiryWindow: options.expiryWindow === undefined ? undefined : BigInt(options.expiryWindow),
          unknownKeySince: options.unknownKeySince,
          // Every node must respond, because the others may be behind.
          readNetworkBlockCount: () =>
            readNetworkHeight(
              options.consensus.map(({ href }) => href),
              options.consensus.length,
              procedure.signal,
            ),
          confirm: async () =>
            options.yes === true ||
            (isInteractive(terminal) &&
              (await confirm(terminal, "This cannot be undone. Continue?", procedure.signal))),
        }),
      );
    });
}
