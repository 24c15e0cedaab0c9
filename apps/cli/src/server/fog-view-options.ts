import type { StoreSettings } from "@mobilecoin-ts/fog-view";
import type { Command } from "commander";
import { addDatabaseOptions, type DatabaseOptions } from "./database-options.ts";
import { numberOptions } from "./server-options.ts";
import { type PartitionFlags, partitionsOption } from "./shard-server.ts";

export interface RecordOptions extends DatabaseOptions, PartitionFlags {
  readonly omapCapacity: number;
  readonly blockQueryBatchSize: number;
  readonly dbPollingIntervalMs: number;
}

/** The logger name that the router, the store and the combined server share. */
export const LOG_NAME = "mc_fog_view";

export function addRecordOptions(command: Command): Command {
  const number = numberOptions(1);
  return addDatabaseOptions(command)
    .addOption(partitionsOption())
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
        100,
      ),
    );
}

export function storeSettings(options: RecordOptions): StoreSettings {
  return {
    mapCapacity: options.omapCapacity,
    partitions: options.partitions,
    batchSize: options.blockQueryBatchSize,
    pollIntervalMs: options.dbPollingIntervalMs,
  };
}
