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
} from "../../../server/shard-server.ts";

/** Adds `mobilecoin fog-view`, which runs the router and the store in one process. */
export function addFogViewCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-view")
    .description(
      "run the Fog view server, which lets wallets find their outputs (one process runs both the router and a store that covers all blocks)",
    );
  addRouterOrStoreOptions(addRecordOptions(command), "fogView", "fogViewRouter")
    .addHelpText(
      "after",
      examples(
        `mobilecoin fog-view --chain-id local --client-responder-id localhost:3225 \\\n` +
          `      --client-listen-uri insecure-fog-view://0.0.0.0:3225/ ${EXAMPLE_DATABASE_FLAG} ${EXAMPLE_ENCLAVE_FLAGS}`,
      ),
    )
    .action((options: RouterOrStoreOptions & RecordOptions) =>
      runRouterOrStore({
        logName: LOG_NAME,
        name: "Fog View",
        program: "fog_view_router",
        options,
        terminal,
        start: async (server, parts) => {
          const { startFogView } = await import("@mobilecoin-ts/fog-view");
          return startFogView({
            ...server,
            ...storeSettings(options),
            database: await openDatabase(options, "read", parts),
          });
        },
      }),
    );
}
