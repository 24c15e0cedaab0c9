import type { Command } from "commander";
import { type DeviceOptions, deviceEmulatorOption } from "../ledger-device/device-options.ts";
import {
  addDataDirOption,
  addFogOptions,
  addJsonOption,
  type FogOptions,
  NETWORK_NAMES,
  type SharedOptions,
} from "./shared-options.ts";

/** The options of every command that uses the accounts in a data directory. */
export interface AccountOptions extends SharedOptions {
  readonly network?: string;
  readonly passphraseFile?: string;
}

/** The options of commands that sync a wallet. */
export interface WalletOptions extends AccountOptions, FogOptions, DeviceOptions {
  readonly ledgerDb?: string;
}

export function addAccountOptions(command: Command): Command {
  return addDataDirOption(command)
    .option("--network <name>", `${NETWORK_NAMES} (default: the devnet in the data directory)`)
    .option(
      "--passphrase-file <file>",
      "read the passphrase of an encrypted account from this file (default: $MC_PASSWORD, or prompt)",
    );
}

export function addWalletOptions(command: Command): Command {
  return addFogOptions(addJsonOption(addAccountOptions(command)))
    .option("--ledger-db <folder>", "scan this ledger, which ledger-sync keeps current, instead of using Fog")
    .addOption(deviceEmulatorOption());
}
