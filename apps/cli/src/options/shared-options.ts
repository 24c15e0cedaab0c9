import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { type Command, InvalidArgumentError } from "commander";

/** Options that most commands share. */
export interface SharedOptions {
  readonly dataDir?: string;
  readonly json?: boolean;
}

/** The values that `--network` accepts, for help texts. */
export const NETWORK_NAMES = "mainnet, testnet, local, the URL of a devnet, or a network file";

export function addDataDirOption(command: Command): Command {
  return command.option(
    "--data-dir <folder>",
    "directory of the accounts and the local network (default: $MOBILECOIN_DATA_DIR, or ./devnet-data)",
  );
}

export function addJsonOption(command: Command): Command {
  return command.option("--json", "print one JSON value; amounts are decimal strings in the smallest unit");
}

/** The locations of the Fog services, as URIs or URLs. */
export interface FogUriOptions {
  readonly fogView?: string;
  readonly fogLedger?: string;
}

export interface FogOptions extends FogUriOptions {
  /** If false, the wallet scans the whole ledger instead of using Fog. */
  readonly fog?: boolean;
}

/** Adds the Fog options for commands that sync a wallet. */
export function addFogOptions(command: Command): Command {
  return addFogUriOptions(command.option("--no-fog", "scan the whole ledger, even for a Fog account"));
}

export function addFogUriOptions(command: Command): Command {
  return command
    .option("--fog-view <uri>", "Fog view server to query (default: the network's)")
    .option("--fog-ledger <uri>", "Fog ledger server to query (default: the network's)");
}

/** Formats the examples section of a help text. */
export function examples(...lines: readonly string[]): string {
  return `\nExamples:\n${lines.map((line) => `  $ ${line}`).join("\n")}\n`;
}

/** Parses a block index argument. */
export function parseBlockIndex(text: string): BlockIndex {
  if (!/^\d{1,20}$/.test(text) || BigInt(text) >= 2n ** 64n) {
    throw new InvalidArgumentError("Expected a block index.");
  }
  return BigInt(text);
}

/** Parses a duration in seconds, up to one day. */
export function parseSeconds(text: string): number {
  const seconds = Number(text);
  if (text.trim() === "" || !Number.isFinite(seconds) || seconds < 0 || seconds > 86_400) {
    throw new InvalidArgumentError("Expected a number of seconds from 0 to 86400.");
  }
  return seconds;
}

/** Returns a parser for whole numbers from `min` to `max`, inclusive. */
export function parseWholeNumber(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (!/^\d+$/.test(text) || value < min || value > max) {
      throw new InvalidArgumentError(`Expected a whole number from ${min} to ${max}.`);
    }
    return value;
  };
}

/** Adds `--overwrite` to a command that writes its result to a file. */
export function addOverwriteOption(command: Command): Command {
  return command.option(
    "--overwrite",
    "replace the output file regardless of its contents (default: replace only files that this command wrote)",
  );
}
