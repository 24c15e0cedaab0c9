import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { collectList } from "../../../options/environment.ts";
import { required } from "../../../options/service-options.ts";
import { examples } from "../../../options/shared-options.ts";
import { EXAMPLE_ENCLAVE_FLAGS } from "../../../server/enclave-options.ts";
import { LOG_NAME } from "../../../server/fog-view-options.ts";
import {
  addRouterOrStoreOptions,
  ROUTER_HELP,
  type RouterOrStoreOptions,
  routerCredentials,
  runRouterOrStore,
} from "../../../server/shard-server.ts";

/**
 * Adds `mobilecoin fog-view-router`, which answers wallet requests by querying view stores that run in other processes
 * (06 section 2.17).
 */
export function addFogViewRouterCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-view-router")
    .description(
      "run a Fog view router, which finds a wallet's outputs by querying separate view stores (see: mobilecoin fog-view-store)",
    )
    .addOption(
      required(
        "--shard-uris <list>",
        "comma-separated store URIs; add the block range if a store does not have all blocks: insecure-fog-view-store://host/?sharding_strategy=0-400000",
        "MC_VIEW_SHARD_URIS",
      ).argParser(collectList()),
    );
  addRouterOrStoreOptions(command, "fogView", "fogViewRouter")
    .addHelpText("after", ROUTER_HELP)
    .addHelpText(
      "after",
      examples(
        `mobilecoin fog-view-router --chain-id local --client-responder-id localhost:3225 \\\n` +
          `      --client-listen-uri insecure-fog-view://0.0.0.0:3225/ --shard-uris insecure-fog-view-store://localhost:3235/ \\\n` +
          `      ${EXAMPLE_ENCLAVE_FLAGS}`,
      ),
    )
    .action((options: RouterOrStoreOptions & { readonly shardUris: readonly string[] }) =>
      runRouterOrStore({
        logName: LOG_NAME,
        name: "Fog View Router",
        program: "fog_view_router",
        options,
        terminal,
        start: async (server) => {
          const { startViewRouter } = await import("@mobilecoin-ts/fog-view");
          return startViewRouter({ ...server, shardUris: options.shardUris, ...routerCredentials(options) });
        },
      }),
    );
}
