import type { BlockRange } from "@mobilecoin-ts/fog-shards";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples } from "../../../options/shared-options.ts";
import { EXAMPLE_DATABASE_FLAG, openDatabase } from "../../../server/database-options.ts";
import { EXAMPLE_ENCLAVE_FLAGS } from "../../../server/enclave-options.ts";
import {
  addRecordOptions,
  LOG_NAME,
  type RecordOptions,
  storeSettings,
} from "../../../server/fog-view-options.ts";
import {
  addRouterOrStoreOptions,
  type RouterOrStoreOptions,
  runRouterOrStore,
  shardingOption,
} from "../../../server/shard-server.ts";

/** Adds `mobilecoin fog-view-store`, which serves the records of a block range to routers (06 section 2.14). */
export function addFogViewStoreCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-view-store")
    .description(
      "run a store that serves records to mobilecoin fog-view-router, for all blocks or a block range",
    )
    .addOption(shardingOption());
  addRouterOrStoreOptions(addRecordOptions(command), "fogViewStore")
    .addHelpText(
      "after",
      examples(
        `mobilecoin fog-view-store --chain-id local --client-responder-id localhost:3235 \\\n` +
          `      --client-listen-uri insecure-fog-view-store://0.0.0.0:3235/ --sharding-strategy 0-400000 \\\n` +
          `      ${EXAMPLE_DATABASE_FLAG} ${EXAMPLE_ENCLAVE_FLAGS}`,
      ),
    )
    .action((options: RouterOrStoreOptions & RecordOptions & { readonly shardingStrategy: BlockRange }) =>
      runRouterOrStore({
        logName: LOG_NAME,
        name: "Fog View Store",
        program: "fog_view_server",
        options,
        terminal,
        start: async (server, parts) => {
          const { startViewStore } = await import("@mobilecoin-ts/fog-view");
          return startViewStore({
            ...server,
            ...storeSettings(options),
            database: await openDatabase(options, "read", parts),
            blocks: options.shardingStrategy,
          });
        },
      }),
    );
}
