import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { collectList } from "../../../options/environment.ts";
import { required } from "../../../options/service-options.ts";
import { examples, parseWholeNumber } from "../../../options/shared-options.ts";
import { addBlockSourceOptions, openBlockSource } from "../../../server/block-source-options.ts";
import { EXAMPLE_ENCLAVE_FLAGS } from "../../../server/enclave-options.ts";
import {
  addOutputCapacityOption,
  type LedgerOptions,
  LOG_NAME,
  readOutputCapacity,
} from "../../../server/fog-ledger-options.ts";
import { MAX_INTEGER_OPTION } from "../../../server/server-options.ts";
import {
  addRouterOrStoreOptions,
  ROUTER_HELP,
  routerCredentials,
  runRouterOrStore,
} from "../../../server/shard-server.ts";

interface RouterOptions extends LedgerOptions {
  readonly shardUris: readonly string[];
  readonly queryRetries: number;
}

/**
 * Adds `mobilecoin fog-ledger-router`, which answers wallet requests by querying key image stores that run in other
 * processes (07 section 2.9.3).
 */
export function addFogLedgerRouterCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-ledger-router")
    .description(
      "run a Fog ledger router, which queries separate key image stores (see: mobilecoin key-image-store)",
    )
    .addOption(
      required(
        "--shard-uris <list>",
        "comma-separated store URIs; add the block range if a store does not have all blocks: insecure-key-image-store://host/?sharding_strategy=0-400000",
        "MC_KEY_IMAGE_SHARD_URIS",
      ).argParser(collectList()),
    )
    .addOption(
      new Option("--query-retries <n>", "maximum number of attempts to query a store that does not respond")
        .default(3)
        .argParser(parseWholeNumber(1, MAX_INTEGER_OPTION)),
    );
  addRouterOrStoreOptions(addBlockSourceOptions(command), "fogLedger");
  addOutputCapacityOption(command)
    .addHelpText("after", ROUTER_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin fog-ledger-router --chain-id local --client-responder-id localhost:3228 \\\n" +
          "      --client-listen-uri insecure-fog-ledger://0.0.0.0:3228/ --ledger-db ledger --oblivious-outputs 65536 \\\n" +
          `      --shard-uris insecure-key-image-store://localhost:3238/ ${EXAMPLE_ENCLAVE_FLAGS}`,
      ),
    )
    .action((options: RouterOptions) => {
      const obliviousOutputs = readOutputCapacity(options);
      return runRouterOrStore({
        logName: LOG_NAME,
        name: "Fog Ledger Router",
        program: "ledger_router",
        options,
        terminal,
        start: async (server, parts) => {
          const { startLedgerRouter } = await import("@mobilecoin-ts/fog-ledger");
          return startLedgerRouter({
            ...server,
            obliviousOutputs,
            provider: parts.keep(await openBlockSource(options, parts)),
            shardUris: options.shardUris,
            queryTries: options.queryRetries,
            ...routerCredentials(options),
          });
        },
      });
    });
}
