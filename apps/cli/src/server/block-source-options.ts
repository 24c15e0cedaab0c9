import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { UserError } from "@mobilecoin-ts/operations";
import { sleep } from "@mobilecoin-ts/runtime";
import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, Option } from "commander";
import { uriOf } from "../options/service-options.ts";

const OPEN_RETRY_MS = 1_000;
const RETRIES_PER_WARNING = 30;

/** The options that select the ledger source for Fog servers (06 section 2.10). */
export interface BlockSourceOptions {
  readonly ledgerDb?: string;
  readonly watcherDb?: string;
  readonly mobilecoindUri?: ServiceUri;
}

export function addBlockSourceOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        "--ledger-db <folder>",
        "ledger directory; another process may be appending to it (see: mobilecoin ledger-sync --help)",
      ).env("MC_LEDGER_DB"),
    )
    .addOption(
      new Option(
        "--watcher-db <folder>",
        "watcher database that supplies block timestamps; required unless --ledger-db is a consensus node's own ledger, because the server stalls on the unsigned blocks that ledger-sync stores (see: mobilecoin watcher --help)",
      ).env("MC_WATCHER_DB"),
    )
    .addOption(
      new Option(
        "--mobilecoind-uri <uri>",
        "read blocks from this mobilecoind instead of --ledger-db and --watcher-db",
      )
        .env("MC_MOBILECOIND_URI")
        .argParser(uriOf("mobilecoind")),
    );
}

/**
 * Opens the block source that the options select. Waits for a ledger or watcher database that does not exist yet,
 * because `ledger-sync` and the watcher may start after this server.
 *
 * @throws UserError unless exactly one source is specified; LedgerError or LedgerSyncError if a database exists but
 * cannot be opened; the reason of `stop`
 */
export async function openBlockSource(
  options: BlockSourceOptions,
  { metrics, logger, stop }: { metrics: MetricsRegistry; logger: Logger; stop: AbortSignal },
): Promise<BlockProvider> {
  const { LedgerSyncError } = await import("@mobilecoin-ts/ledger-sync");
  for (let retries = 0; ; retries++) {
    try {
      return await openExistingSource(options, metrics);
    } catch (error) {
      if (!(error instanceof LedgerError || error instanceof LedgerSyncError)) throw error;
      if (error.code !== "NotFound") throw error;
      if (retries % RETRIES_PER_WARNING === 0)
        logger.warn({ reason: error.message }, "waiting for the ledger or watcher database to be created");
    }
    await sleep(OPEN_RETRY_MS, stop);
  }
}

async function openExistingSource(
  options: BlockSourceOptions,
  metrics: MetricsRegistry,
): Promise<BlockProvider> {
  const { mobilecoindBlocks, openLedgerBlocks } = await import("@mobilecoin-ts/fog-blocks");
  const { ledgerDb: ledgerFolder, watcherDb: watcherFolder, mobilecoindUri } = options;
  if (mobilecoindUri !== undefined && ledgerFolder === undefined && watcherFolder === undefined) {
    return mobilecoindBlocks(mobilecoindUri);
  }
  if (mobilecoindUri === undefined && ledgerFolder !== undefined) {
    return openLedgerBlocks({
      ledgerFolder,
      metrics,
      ...(watcherFolder === undefined ? {} : { watcherFolder }),
    });
  }
  throw new UserError(
    "invalid configuration: specify exactly one block source (a ledger directory or a mobilecoind)",
    {
      advice:
        "pass --ledger-db and --watcher-db (which a consensus node's own ledger does not need), or only --mobilecoind-uri",
    },
  );
}
