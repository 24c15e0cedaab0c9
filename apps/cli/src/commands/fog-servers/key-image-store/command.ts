import type { BlockRange } from "@mobilecoin-ts/fog";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples } from "../../../options/shared-options.ts";
import { addBlockSourceOptions, openBlockSource } from "../../../server/block-source-options.ts";
import { EXAMPLE_ENCLAVE_FLAGS } from "../../../server/enclave-options.ts";
import {
  addMapOptions,
  type LedgerOptions,
  LOG_NAME,
  type MapOptions,
  storeSettings,
} from "../../../server/fog-ledger-options.ts";
import { addRouterOrStoreOptions, runRouterOrStore, shardingOption } from "../../../server/shard-server.ts";

/** Adds `mobilecoin key-image-store`, which serves the key images of a block range to routers (07 section 2.9.2). */
export function addKeyImageStoreCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("key-image-store")
    .description(
      "run a store that serves key images to mobilecoin fog-ledger-router, for all blocks or a block range",
    )
    .addOption(shardingOption());
  addRouterOrStoreOptions(addMapOptions(addBlockSourceOptions(command)), "keyImageStore")
    .addHelpText(
      "after",
      examples(
        "mobilecoin key-image-store --chain-id local --client-responder-id localhost:3238 \\\n" +
          "      --client-listen-uri insecure-key-image-store://0.0.0.0:3238/ --sharding-strategy 0-400000 \\\n" +
          `      --ledger-db ledger ${EXAMPLE_ENCLAVE_FLAGS}`,
      ),
    )
    .action((options: LedgerOptions & MapOptions & { readonly shardingStrategy: BlockRange }) =>
      runRouterOrStore({
        logName: LOG_NAME,
        name: "Key Image Store",
        program: "key_image_store",
        options,
        terminal,
        start: async (server, parts) => {
          const { startKeyImageStore } = await import("@mobilecoin-ts/fog-ledger");
          return startKeyImageStore({
            ...server,
            ...storeSettings(options),
            provider: parts.keep(await openBlockSource(options, parts)),
            blocks: options.shardingStrategy,
          });
        },
      }),
    );
}
