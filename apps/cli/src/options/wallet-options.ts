import { type Command, InvalidArgumentError, Option } from "commander";
import { type DeviceOptions, deviceEmulatorOption } from "./device-options.ts";
import { proxyOption } from "./proxy-option.ts";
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
  readonly proxy?: string;
  readonly passphraseFile?: string;
}

/** The options of commands that sync a wallet. */
export interface WalletOptions extends AccountOptions, FogOptions, DeviceOptions {
  readonly ledgerDb?: string;
  readonly since?: string | bigint;
}

export function addAccountOptions(command: Command): Command {
  return addDataDirOption(command)
    .option("--network <name>", `${NETWORK_NAMES} (default: the devnet in the data directory)`)
    .addOption(proxyOption())
    .addOption(passphraseFileOption());
}

/** Returns `--passphrase-file`, whose value `readAccountPassphrase` takes. */
export function passphraseFileOption(): Option {
  return new Option(
    "--passphrase-file <file>",
    "read the passphrase of an encrypted account from this file (default: $MC_PASSWORD, or prompt)",
  );
}

export function addWalletOptions(command: Command): Command {
  return addFogOptions(addJsonOption(addAccountOptions(command)))
    .addOption(ledgerDbOption())
    .addOption(sinceOption())
    .addOption(deviceEmulatorOption());
}

/** Returns `--ledger-db`, which selects a local ledger to scan. */
export function ledgerDbOption(): Option {
  return new Option(
    "--ledger-db <folder>",
    "scan this ledger, which ledger-sync keeps current, instead of using Fog; required on a network without Fog, and for a Fog account to send with --no-fog",
  );
}

/** Returns `--fog-only`, which states that an imported account needs no recovery scan. */
export function fogOnlyOption(): Option {
  return new Option(
    "--fog-only",
    "state that the imported account has only ever been used with Fog, so that it needs no recovery scan; the statement is saved, and --since withdraws it",
  ).conflicts(["since", "fog"]);
}

/** Returns `--since`, which sets the start of a scan. */
export function sinceOption(): Option {
  return new Option(
    "--since <when>",
    "when an imported account or one without Fog was first paid, which limits its scan: a month such as 2024-03, a block index, new (never), or all (unknown); an earlier start is saved, and a later one applies to one command",
  ).argParser((text) => {
    if (/^20\d\d$/.test(text))
      throw new InvalidArgumentError(`Write ${text}-01 for the year, or 0${text} for the block index.`);
    if (/^\d{1,19}$/.test(text)) return BigInt(text);
    if (/^(?:new|all|\d{4}-\d\d)$/.test(text)) return text;
    throw new InvalidArgumentError("Expected a month such as 2024-03, a block index, new or all.");
  });
}
