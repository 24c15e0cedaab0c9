import { bytesToHex } from "@mobilecoin-ts/crypto";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { catchUp, followLedger } from "@mobilecoin-ts/ledger-sync";
import { createLogger } from "@mobilecoin-ts/service";
import type { Command } from "commander";
import { CliError } from "../../core/cli-error.ts";
import type { CommandContext } from "../../core/command-context.ts";
import { interruptible } from "../../core/interruptible.ts";
import { openBlockSources } from "../../network/block-sources.ts";
import { collectList, logOption, withEnvironment } from "../../options/environment.ts";
import { examples, parseSeconds } from "../../options/shared-options.ts";
import { userPath } from "../../options/user-path.ts";
import { Progress } from "../../terminal/progress.ts";
import { printLine } from "../../terminal/terminal.ts";

interface SyncOptions {
  readonly ledgerDb: string;
  readonly peer: readonly string[];
  readonly txSourceUrl: readonly string[];
  readonly quorumSet?: string;
  readonly pollInterval: number;
  readonly once: boolean;
  readonly log: string;
}

/**
 * Adds `mobilecoin ledger-sync`, which maintains an up-to-date, verified copy of a network's ledger (03 sections 2.11
 * and 2.12).
 */
export function addLedgerSyncCommand(program: Command, { terminal }: CommandContext): void {
  withEnvironment(program.command("ledger-sync"), {
    "--ledger-db": "MC_LEDGER_DB",
    "--peer": "MC_PEER",
    "--tx-source-url": "MC_TX_SOURCE_URL",
    "--quorum-set": "MC_QUORUM_SET",
    "--poll-interval": "MC_POLL_INTERVAL",
  })
    .description(
      "sync a local ledger with a network: accept blocks that a quorum of nodes agrees on, download them from any archive, and verify them",
    )
    .requiredOption("--ledger-db <folder>", "ledger directory; created if missing, otherwise resumed")
    .requiredOption(
      "--peer <uri...>",
      "consensus node, such as mc://node1.example:443/; may be repeated",
      collectList(),
    )
    .requiredOption(
      "--tx-source-url <archive...>",
      "untrusted archive to download blocks from (a directory, or an http:, https: or s3: URL); may be repeated",
      collectList(userPath),
    )
    .option(
      "--quorum-set <json>",
      '{"threshold":n,"members":[{"type":"Node","args":"host:port"},{"type":"InnerSet","args":{…}}]} (default: all peers must agree)',
    )
    .option("--poll-interval <seconds>", "seconds between polls once the ledger is synced", parseSeconds, 5)
    .option("--once", "catch up with the network and exit", false)
    .addOption(logOption())
    .addHelpText(
      "after",
      examples(
        "mobilecoin ledger-sync --ledger-db ./ledger --peer mc://node1.example:443/ --peer mc://node2.example:443/ \\\n      --tx-source-url https://archive1.example/ --tx-source-url https://archive2.example/",
        "mobilecoin ledger-sync --ledger-db ./ledger --once --peer insecure-mc://localhost:3200/ \\\n      --tx-source-url /srv/devnet-data/nodes/node0/archive",
      ),
    )
    .action((options: SyncOptions) => sync(options, terminal));
}

async function sync(options: SyncOptions, terminal: CommandContext["terminal"]): Promise<void> {
  const log = createLogger({ name: "mc_ledger_sync", level: options.log });
  using sources = openBlockSources({
    peers: options.peer,
    archives: options.txSourceUrl,
    quorumSet: options.quorumSet,
  });
  await using store = LedgerStore.open(options.ledgerDb, { create: true });
  using progress = new Progress();
  await interruptible("appended blocks are kept; run the same command again to resume", async (signal) => {
    const follow = {
      ...{ store, log, signal },
      ...{ network: sources.network, peers: sources.peers, archives: sources.archives },
      acceptOrigin: true,
      pollIntervalMs: options.pollInterval * 1_000,
      onBlock: ({ index, id }: { readonly index: bigint; readonly id: Uint8Array }) => {
        log.debug({ block: index.toString(), id: bytesToHex(id) }, "block appended");
        if (options.once) progress.show(`block ${index} appended`);
      },
    };
    if (!options.once) return followLedger(follow);
    try {
      const appended = await catchUp(follow);
      progress.done();
      const last = bytesToHex(store.latestBlock().id);
      printLine(
        terminal,
        `${appended} blocks appended; the ledger has ${store.blockCount()}, and the last block id is ${last}.`,
      );
    } catch (cause) {
      signal.throwIfAborted();
      throw new CliError("could not sync the ledger with the network", {
        cause,
        advice: `the ledger has ${store.blockCount()} blocks, all verified; check the peers and archives named in the log, then run the same command again`,
      });
    }
  });
}
