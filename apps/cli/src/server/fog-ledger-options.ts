import type { StoreSettings } from "@mobilecoin-ts/fog-ledger";
import { type Command, Option } from "commander";
import { requireOptionIf } from "../options/required-options.ts";
import { parseWholeNumber } from "../options/shared-options.ts";
import type { BlockSourceOptions } from "./block-source-options.ts";
import { type OutputCapacity, parseOutputCapacity, requireOutputCapacity } from "./output-capacity.ts";
import { MAX_INTEGER_OPTION } from "./server-options.ts";
import { type PartitionFlags, partitionsOption, type RouterOrStoreOptions } from "./shard-server.ts";

export type LedgerOptions = RouterOrStoreOptions &
  BlockSourceOptions & { readonly obliviousOutputs?: OutputCapacity };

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
    partitions: options.partitions,
    pollIntervalMs: options.poll_interval_ms,
  };
}

/** Adds `--oblivious-outputs`. Read it with `readOutputCapacity`. */
export function addOutputCapacityOption(command: Command): Command {
  requireOptionIf(command, "--oblivious-outputs", () => !isOffByVariable());
  return command.addOption(
    new Option(
      "--oblivious-outputs <n|off>",
      "required: hold up to this many outputs in the enclave, at about 700 bytes each, which on SGX hides ring members from this machine; with off, or if $MC_NO_OBLIVIOUS_OUTPUTS is true, this machine sees them",
    )
      .env("MC_OBLIVIOUS_OUTPUTS")
      .argParser(parseOutputCapacity),
  );
}

/**
 * Returns the capacity of a server's output map, or undefined if the operator has turned it off.
 *
 * @throws UserError if the operator has stated neither.
 */
export function readOutputCapacity({ obliviousOutputs }: LedgerOptions): number | undefined {
  return requireOutputCapacity(obliviousOutputs ?? (isOffByVariable() ? "off" : undefined));
}

/** Reads the variable for settings that must also start the previous release in a rollback, which rejects `off`. */
function isOffByVariable(): boolean {
  return process.env.MC_NO_OBLIVIOUS_OUTPUTS === "true";
}
