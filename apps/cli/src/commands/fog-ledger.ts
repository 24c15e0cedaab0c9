import type { BlockRange } from "@mobilecoin-ts/fog";
import {
  type StoreSettings,
  startFogLedger,
  startKeyImageStore,
  startLedgerRouter,
} from "@mobilecoin-ts/fog-ledger";
import { type Command, Option } from "commander";
import type { CommandContext } from "../command-context.ts";
import { collectList } from "../environment.ts";
import { addBlockSourceOptions, type BlockSourceOptions, openBlockSource } from "./block-source-options.ts";
import { MAX_INTEGER_OPTION } from "./server-options.ts";
import { required } from "./service-options.ts";
import {
  addRouterOrStoreOptions,
  type RouterOrStoreOptions,
  routerCredentials,
  runRouterOrStore,
  shardingOption,
} from "./shard-server.ts";
import { examples, parseWholeNumber } from "./shared-options.ts";

type LedgerOptions = RouterOrStoreOptions & BlockSourceOptions;

interface MapOptions {
  readonly omapCapacity: number;
  /** Spelled with underscores to match the reference flag. */
  readonly poll_interval_ms: number;
}

interface RouterOptions extends LedgerOptions {
  readonly shardUris: readonly string[];
  readonly queryRetries: number;
}

const LOG_NAME = "mc_fog_ledger";
const ENCLAVE = "--development-root attestation --seal-folder seal";

/** Adds `mobilecoin fog-ledger`, which runs all Fog ledger services in one process (07 sections 2.8 to 2.10). */
export function addFogLedgerCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-ledger")
    .description(
      "run the Fog ledger services in one process: key image checks, outputs, membership proofs and blocks for wallets",
    );
  addRouterOrStoreOptions(addMapOptions(addBlockSourceOptions(command)), "fogLedger")
    .addHelpText(
      "after",
      examples(
        "mobilecoin fog-ledger --chain-id local --client-responder-id localhost:3228 \\\n" +
          `      --client-listen-uri insecure-fog-ledger://0.0.0.0:3228/ --ledger-db ledger ${ENCLAVE}`,
      ),
    )
    .action((options: LedgerOptions & MapOptions) =>
      runRouterOrStore({
        logName: LOG_NAME,
        name: "Fog Ledger",
        program: "ledger_router",
        options,
        terminal,
        start: (server, { keep, metrics }) =>
          startFogLedger({
            ...server,
            ...storeSettings(options),
            provider: keep(openBlockSource(options, metrics)),
          }),
      }),
    );
}

/**
 * Adds `mobilecoin fog-ledger-router`, which serves wallets from key image stores in other processes (07 section
 * 2.9.3).
 */
export function addFogLedgerRouterCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-ledger-router")
    .description(
      "run the Fog ledger services with key images in separate stores (see: mobilecoin key-image-store)",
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
  addRouterOrStoreOptions(addBlockSourceOptions(command), "fogLedger")
    .addHelpText(
      "after",
      examples(
        "mobilecoin fog-ledger-router --chain-id local --client-responder-id localhost:3228 \\\n" +
          "      --client-listen-uri insecure-fog-ledger://0.0.0.0:3228/ --ledger-db ledger \\\n" +
          `      --shard-uris insecure-key-image-store://localhost:3238/ ${ENCLAVE}`,
      ),
    )
    .action((options: RouterOptions) =>
      runRouterOrStore({
        logName: LOG_NAME,
        name: "Fog Ledger Router",
        program: "ledger_router",
        options,
        terminal,
        start: (server, { keep, metrics }) =>
          startLedgerRouter({
            ...server,
            provider: keep(openBlockSource(options, metrics)),
            shardUris: options.shardUris,
            queryTries: options.queryRetries,
            ...routerCredentials(options),
          }),
      }),
    );
}

/** Adds `mobilecoin key-image-store`, which serves the key images of a block range to routers (07 section 2.9.2). */
export function addKeyImageStoreCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("key-image-store")
    .description("store the key images of all blocks or a block range for mobilecoin fog-ledger-router")
    .addOption(shardingOption());
  addRouterOrStoreOptions(addMapOptions(addBlockSourceOptions(command)), "keyImageStore")
    .addHelpText(
      "after",
      examples(
        "mobilecoin key-image-store --chain-id local --client-responder-id localhost:3238 \\\n" +
          "      --client-listen-uri insecure-key-image-store://0.0.0.0:3238/ --sharding-strategy 0-400000 \\\n" +
          `      --ledger-db ledger ${ENCLAVE}`,
      ),
    )
    .action((options: LedgerOptions & MapOptions & { readonly shardingStrategy: BlockRange }) =>
      runRouterOrStore({
        logName: LOG_NAME,
        name: "Key Image Store",
        program: "key_image_store",
        options,
        terminal,
        start: (server, { keep, metrics }) =>
          startKeyImageStore({
            ...server,
            ...storeSettings(options),
            provider: keep(openBlockSource(options, metrics)),
            blocks: options.shardingStrategy,
          }),
      }),
    );
}

function addMapOptions(command: Command): Command {
  return command
    .addOption(
      new Option("--omap-capacity <n>", "maximum number of key images in the oblivious map")
        .env("MC_OMAP_CAPACITY")
        .default(1_048_576)
        .argParser(parseWholeNumber(1, MAX_INTEGER_OPTION)),
    )
    .addOption(
      new Option("--poll_interval_ms <ms>", "milliseconds between checks for new blocks")
        .env("MC_POLL_INTERVAL_MS")
        .default(250)
        .argParser(parseWholeNumber(1, MAX_INTEGER_OPTION)),
    );
}

function storeSettings(options: MapOptions): StoreSettings {
  return { mapCapacity: options.omapCapacity, pollIntervalMs: options.poll_interval_ms };
}
