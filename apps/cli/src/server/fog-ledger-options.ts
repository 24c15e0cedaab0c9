import type { StoreSettings } from "@mobilecoin-ts/fog-ledger";
import { MAX_OUTPUT_CAPACITY } from "@mobilecoin-ts/fog-ledger/internal/output-map";
import { type Command, Option } from "commander";
import { parseWholeNumber } from "../options/shared-options.ts";
import type { BlockSourceOptions } from "./block-source-options.ts";
import { MAX_INTEGER_OPTION } from "./server-options.ts";
import { type PartitionFlags, partitionsOption, type RouterOrStoreOptions } from "./shard-server.ts";

export type LedgerOptions = RouterOrStoreOptions &
  BlockSourceOptions & { readonly obliviousOutputs?: number };

export interface MapOptions extends PartitionFlags {
  readonly omapCapacity: number;
  /** The polling interval, in milliseconds. The name uses underscores to match the reference program's flag. */
  readonly poll_interval_ms: number;
}

/** The logger name that the router, the store and the combined server share. */
export const LOG_NAME = "mc_fog_ledger";

export function addMapOptions(command: Command): Command {
  return command
    .addOption(partitionsOption())
    .addOption(
      new Option("--omap-capacity <n>", "maximum number of key images in the oblivious map")
        .env("MC_OMAP_CAPACITY")
        .default(1_048_576)
        .argParser(parseWholeNumber(1, MAX_INTEGER_OPTION)),
    )
    .addOption(
      new Option("--poll_interval_ms <ms>", "milliseconds between checks for new blocks")
        .env("MC_POLL_INTERVAL_MS")
        .default(50)
        .argParser(parseWholeNumber(1, MAX_INTEGER_OPTION)),
    );
}

export function storeSettings(options: MapOptions): StoreSettings {
  return {
    mapCapacity: options.omapCapacity,
    partitions: options.partitions ?? options.enclaves,
    pollIntervalMs: options.poll_interval_ms,
  };
}

export function obliviousOutputsOption(): Option {
  return new Option(
    "--oblivious-outputs <n>",
    "hold up to this many outputs in the enclave, at about 700 bytes each, which on SGX hides ring members from this machine (default: look them up in the ledger)",
  )
    .env("MC_OBLIVIOUS_OUTPUTS")
    .argParser(parseWholeNumber(1, MAX_OUTPUT_CAPACITY));
}
