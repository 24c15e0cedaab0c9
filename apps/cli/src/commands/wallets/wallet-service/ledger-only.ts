import type { Command } from "commander";

/** The options that `--ledger-only` accepts. Any other option needs a wallet. */
const LEDGER_OPTIONS: ReadonlySet<string | undefined> = new Set([
  "--allowed-host",
  "--allowed-origin",
  "--chain-id",
  // full-service's usual command line has this option, with or without a wallet.
  "--fog-ingest-enclave-css",
  "--ledger-db",
  "--ledger-db-bootstrap",
  "--ledger-only",
  "--listen-host",
  "--listen-port",
  "--log",
  "--mobilecoind-json-port",
  "--mobilecoind-listen-uri",
  "--network",
  "--no-api-key",
  "--no-mobilecoind",
  "--offline",
  "--peer",
  "--poll-interval",
  "--proxy",
  "--quorum-set",
  "--sync-ledger",
  "--tx-source-url",
  // `conflictOf` rejects this option with its own advice.
  "--validator",
  "--watcher-db",
]);

/** Returns whether the operator set an option, even if the value equals its default. */
export function isSpecified(command: Command, attribute: string): boolean {
  return (command.getOptionValueSource(attribute) ?? "default") !== "default";
}

/** Returns the reason why a command's options cannot be used with `--ledger-only`, or undefined if they can. */
export function findLedgerOnlyConflict(command: Command): string | undefined {
  const rejected = command.options
    .filter((option) => !LEDGER_OPTIONS.has(option.long) && isSpecified(command, option.attributeName()))
    .map(({ long, envVar }) => (envVar === undefined ? long : `${long} (${envVar})`));
  if (rejected.length > 0)
    return `--ledger-only (MC_LEDGER_ONLY) runs no wallet, so it cannot be used with ${rejected.join(", ")}`;
  if (!isSpecified(command, "ledgerDb"))
    return "--ledger-only (MC_LEDGER_ONLY) requires a local ledger: pass --ledger-db, and add --sync-ledger or --tx-source-url unless another process syncs it";
  return undefined;
}
