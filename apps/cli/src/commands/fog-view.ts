import type { BlockRange } from "@mobilecoin-ts/fog-shards";
import { type StoreSettings, startFogView, startViewRouter, startViewStore } from "@mobilecoin-ts/fog-view";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import type { Command } from "commander";
import type { CommandContext } from "../command-context.ts";
import { collectList } from "../environment.ts";
import { addDatabaseOptions, type DatabaseOptions, recoveryDatabase } from "./database-options.ts";
import { numberOptions, type ServerRun } from "./server-options.ts";
import { required } from "./service-options.ts";
import {
  addRouterOrStoreOptions,
  type RouterOrStoreOptions,
  routerCredentials,
  runRouterOrStore,
  shardingOption,
} from "./shard-server.ts";
import { examples } from "./shared-options.ts";

interface RecordOptions extends DatabaseOptions {
  readonly omapCapacity: number;
  readonly blockQueryBatchSize: number;
  readonly dbPollingIntervalMs: number;
}

const LOG_NAME = "mc_fog_view";
const DATABASE = "--database-url postgres://fog@localhost/recovery";
const ENCLAVE = "--development-root attestation --seal-folder seal";

/** Adds `mobilecoin fog-view`, which runs the router and the store in one process. */
export function addFogViewCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-view")
    .description(
      "run the Fog view server, which lets wallets find their outputs (router and store for all blocks in one process)",
    );
  addRouterOrStoreOptions(addRecordOptions(command), "fogView", "fogViewRouter")
    .addHelpText(
      "after",
      examples(
        `mobilecoin fog-view --chain-id local --client-responder-id localhost:3225 \\\n` +
          `      --client-listen-uri insecure-fog-view://0.0.0.0:3225/ ${DATABASE} ${ENCLAVE}`,
      ),
    )
    .action((options: RouterOrStoreOptions & RecordOptions) =>
      runRouterOrStore({
        logName: LOG_NAME,
        name: "Fog View",
        program: "fog_view_router",
        options,
        terminal,
        start: (server, parts) =>
          startFogView({ ...server, ...storeSettings(options), database: openDatabase(options, parts) }),
      }),
    );
}

/** Adds `mobilecoin fog-view-router`, which serves wallets from stores in other processes (06 section 2.17). */
export function addFogViewRouterCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-view-router")
    .description(
      "run a Fog view router, which lets wallets find their outputs in separate stores (see: mobilecoin fog-view-store)",
    )
    .addOption(
      required(
        "--shard-uris <list>",
        "comma-separated store URIs; add the block range if a store does not have all blocks: insecure-fog-view-store://host/?sharding_strategy=0-400000",
        "MC_VIEW_SHARD_URIS",
      ).argParser(collectList()),
    );
  addRouterOrStoreOptions(command, "fogView", "fogViewRouter")
    .addHelpText(
      "after",
      examples(
        `mobilecoin fog-view-router --chain-id local --client-responder-id localhost:3225 \\\n` +
          `      --client-listen-uri insecure-fog-view://0.0.0.0:3225/ --shard-uris insecure-fog-view-store://localhost:3235/ \\\n` +
          `      ${ENCLAVE}`,
      ),
    )
    .action((options: RouterOrStoreOptions & { readonly shardUris: readonly string[] }) =>
      runRouterOrStore({
        logName: LOG_NAME,
        name: "Fog View Router",
        program: "fog_view_router",
        options,
        terminal,
        start: (server) =>
          startViewRouter({ ...server, shardUris: options.shardUris, ...routerCredentials(options) }),
      }),
    );
}

/** Adds `mobilecoin fog-view-store`, which serves the records of a block range to routers (06 section 2.14). */
export function addFogViewStoreCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-view-store")
    .description("store the records of all blocks or a block range for mobilecoin fog-view-router")
    .addOption(shardingOption());
  addRouterOrStoreOptions(addRecordOptions(command), "fogViewStore")
    .addHelpText(
      "after",
      examples(
        `mobilecoin fog-view-store --chain-id local --client-responder-id localhost:3235 \\\n` +
          `      --client-listen-uri insecure-fog-view-store://0.0.0.0:3235/ --sharding-strategy 0-400000 \\\n` +
          `      ${DATABASE} ${ENCLAVE}`,
      ),
    )
    .action((options: RouterOrStoreOptions & RecordOptions & { readonly shardingStrategy: BlockRange }) =>
      runRouterOrStore({
        logName: LOG_NAME,
        name: "Fog View Store",
        program: "fog_view_server",
        options,
        terminal,
        start: (server, parts) =>
          startViewStore({
            ...server,
            ...storeSettings(options),
            database: openDatabase(options, parts),
            blocks: options.shardingStrategy,
          }),
      }),
    );
}

function addRecordOptions(command: Command): Command {
  const number = numberOptions(1);
  return addDatabaseOptions(command)
    .addOption(
      number(
        "--omap-capacity <n>",
        "maximum number of records in the oblivious map",
        "MC_OMAP_CAPACITY",
        1_048_576,
      ),
    )
    .addOption(
      number(
        "--block-query-batch-size <n>",
        "number of blocks to read per database query",
        "MC_BLOCK_QUERY_BATCH_SIZE",
        1000,
      ),
    )
    .addOption(
      number(
        "--db-polling-interval-ms <ms>",
        "milliseconds between database polls",
        "MC_DB_POLLING_INTERVAL_MS",
        250,
      ),
    );
}

function storeSettings(options: RecordOptions): StoreSettings {
  return {
    mapCapacity: options.omapCapacity,
    batchSize: options.blockQueryBatchSize,
    pollIntervalMs: options.dbPollingIntervalMs,
  };
}

function openDatabase(
  options: DatabaseOptions,
  { keep, logger }: Parameters<ServerRun["start"]>[0],
): RecoveryDatabase {
  const database = recoveryDatabase(options, logger);
  keep({ close: () => database[Symbol.asyncDispose]() });
  return database;
}
