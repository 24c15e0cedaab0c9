import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Block } from "@mobilecoin-ts/ledger";
import type { FollowLedgerOptions } from "@mobilecoin-ts/ledger-sync";
import { UserError, userPath } from "@mobilecoin-ts/operations";
import type { BlockSources } from "@mobilecoin-ts/operations/chain";
import { systemClock } from "@mobilecoin-ts/runtime";
import { describeProgress, ProgressMeter, toProgressJson } from "@mobilecoin-ts/runtime/internal";
import { createLogger, type Logger } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { interruptible } from "../../../core/interruptible.ts";
import { DEFAULT_QUORUM_HELP } from "../../../network/quorum-help.ts";
import { collectList, logOption, withEnvironment } from "../../../options/environment.ts";
import { proxyOption } from "../../../options/proxy-option.ts";
import { examples, NETWORK_NAMES, parseSeconds } from "../../../options/shared-options.ts";
import { adminOption, runServer } from "../../../server/server-options.ts";
import { Progress } from "../../../terminal/progress.ts";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";

const LOG_NAME = "mc_ledger_sync";

interface SyncOptions {
  readonly ledgerDb: string;
  readonly network?: string;
  readonly peer?: readonly string[];
  readonly txSourceUrl?: readonly string[];
  readonly quorumSet?: string;
  readonly pollInterval: number;
  readonly once: boolean;
  readonly adminListenUri?: ServiceUri;
  readonly log: string;
}

const SYNC_HELP = `
Quorum:
  Peers  Must agree  May be down  Lying peers that cannot insert a block
  1      1           0            0
  2      2           0            1
  3      2           1            1
  4      3           1            2
  5      4           1            3
  10     7           3            6

An honest peer reports only finalized blocks, so a false block needs a whole quorum of dishonest peers.

Peers that are down do not lower the quorum, so a copy that lists only some validators tolerates fewer outages than
the network. With --quorum-set, the agreeing peers must also leave too few others to satisfy the set, so a threshold
of 1 of 3 requires all three.

The mainnet and testnet presets require 7 of 10 and 3 of 5 nodes, and --peer replaces that quorum too. To list the
hosts that a firewall must allow, run: mobilecoin network show main

Monitoring:
  A problem that lasts five seconds, or 30 for unreadable archives, is a stall. The admin port then reports
  NOT_SERVING, so do not use it for a liveness probe. See docs/operators/archives.md#a-ledger-copy-is-stalled.

During a long sync, sync_progress in the admin API's configuration has block_count, target_block_count,
blocks_per_second and remaining_seconds. The estimate uses the last minute's rate, so it is too low if later blocks
are larger. A full disk stalls the sync without damage.`;

/**
 * Adds `mobilecoin ledger-sync`, which maintains an up-to-date, verified copy of a network's ledger (03 sections 2.11
 * and 2.12).
 */
export function addLedgerSyncCommand(program: Command, { terminal }: CommandContext): void {
  withEnvironment(program.command("ledger-sync"), {
    "--ledger-db": "MC_LEDGER_DB",
    "--network": "MC_LEDGER_SYNC_NETWORK",
    "--peer": "MC_PEER",
    "--tx-source-url": "MC_TX_SOURCE_URL",
    "--quorum-set": "MC_QUORUM_SET",
    "--poll-interval": "MC_POLL_INTERVAL",
  })
    .description(
      "sync a local ledger with a network: accept blocks that a quorum of nodes agrees on, download them from any archive, and verify them",
    )
    .requiredOption("--ledger-db <folder>", "ledger directory; created if missing, otherwise resumed")
    .option("--network <name>", `take the nodes, quorum and archives from ${NETWORK_NAMES}`)
    .option(
      "--peer <uri...>",
      "consensus node, such as mc://node1.example:443/; may be repeated (default: the network's)",
      collectList(),
    )
    .option(
      "--tx-source-url <archive...>",
      "untrusted archive to download blocks from (a directory, or an http:, https: or s3: URL); may be repeated (default: the network's)",
      collectList(userPath),
    )
    .option(
      "--quorum-set <json>",
      `{"threshold":n,"members":[{"type":"Node","args":"host:port"},{"type":"InnerSet","args":{…}}]} (${DEFAULT_QUORUM_HELP})`,
    )
    .option("--poll-interval <seconds>", "seconds between polls once the ledger is synced", parseSeconds, 1)
    .option("--once", "catch up with the network and exit", false)
    .addOption(adminOption("MC_LEDGER_SYNC_ADMIN_LISTEN_URI"))
    .addOption(proxyOption())
    .addOption(logOption())
    .addHelpText("after", SYNC_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin ledger-sync --ledger-db ./ledger --network mainnet",
        "mobilecoin ledger-sync --ledger-db ./ledger --peer mc://node1.example:443/ --peer mc://node2.example:443/ \\\n      --tx-source-url https://archive1.example/ --tx-source-url https://archive2.example/",
        "mobilecoin ledger-sync --ledger-db ./ledger --once --peer insecure-mc://localhost:3200/ \\\n      --tx-source-url /srv/devnet-data/nodes/node0/archive",
      ),
    )
    .action((options: SyncOptions) => sync(options, terminal));
}

async function sync(options: SyncOptions, terminal: Terminal): Promise<void> {
  const { LedgerStore } = await import("@mobilecoin-ts/ledger-store");
  using sources = await openSources(options);
  await using store = LedgerStore.open(options.ledgerDb, { create: true });
  const { network, peers, archives } = sources;
  const task = { store, network, peers, archives, acceptOrigin: true };
  await (options.once ? syncOnce(task, options, terminal) : follow(task, options));
}

type SyncTask = Omit<FollowLedgerOptions, "signal">;

async function openSources(options: SyncOptions): Promise<BlockSources> {
  const { archivesOf, openBlockSources, peersOf } = await import("@mobilecoin-ts/operations/chain");
  const { peer, txSourceUrl = [], quorumSet } = options;
  const network =
    options.network === undefined
      ? undefined
      : await (await import("../../../network/named-network.ts")).networkNamed(options.network);
  const nodes = peer === undefined ? network && peersOf(network) : { peers: peer };
  if (nodes === undefined) throw new UserError("either --network or --peer is required", { exitCode: 2 });
  return openBlockSources({ ...nodes, archives: archivesOf(network, txSourceUrl), quorumSet });
}

function logBlock(log: Logger, { index, id }: Block): void {
  log.debug({ block: index.toString(), id: bytesToHex(id) }, "block appended");
}

function follow(task: SyncTask, options: SyncOptions): Promise<void> {
  let isStalled = false;
  let meter: ProgressMeter | undefined;
  const config = () => ({ sync_progress: toProgressJson(meter?.progress) });
  return runServer({
    ...{ logName: LOG_NAME, name: "Ledger Sync", id: options.ledgerDb, options, config },
    status: () => (isStalled ? "NOT_SERVING" : "SERVING"),
    async start({ keep, logger: log, metrics, onFatal }) {
      const { followLedger, observeLedger } = await import("@mobilecoin-ts/ledger-sync");
      const { SYNC_TASK } = await import("@mobilecoin-ts/ledger-sync/internal");
      observeLedger(metrics, task.store);
      const stop = new AbortController();
      meter = new ProgressMeter(systemClock, { log, task: SYNC_TASK });
      const following = followLedger({
        ...{
          ...task,
          log,
          metrics,
          meter,
          signal: stop.signal,
          pollIntervalMs: options.pollInterval * 1_000,
        },
        onStored: (block) => logBlock(log, block),
        onStall(stall) {
          isStalled = stall !== undefined;
        },
      }).catch(onFatal);
      keep({
        close() {
          stop.abort();
          return following;
        },
      });
      return undefined;
    },
  });
}

async function syncOnce(task: SyncTask, options: SyncOptions, terminal: Terminal): Promise<void> {
  const { catchUp, LedgerSyncError } = await import("@mobilecoin-ts/ledger-sync");
  const { SYNC_TASK } = await import("@mobilecoin-ts/ledger-sync/internal");
  const { describeKeptBlocks } = await import("../../../terminal/kept-blocks.ts");
  const { store } = task;
  const log = createLogger({ name: LOG_NAME, level: options.log });
  using progress = new Progress();
  const meter = new ProgressMeter(systemClock);
  const onIndexing = (share: number) => progress.showIndexing(share);
  const onStored = (block: Block): void => {
    logBlock(log, block);
    // The blocks of a range are reported together, so the last one is enough.
    const current = block.index + 1n === store.deferred.storedCount() ? meter.progress : undefined;
    if (current !== undefined) progress.show(`${SYNC_TASK}: ${describeProgress(current)}`);
  };
  await interruptible("appended blocks are kept; run the same command again to resume", async (signal) => {
    try {
      const appended = await catchUp({ ...task, log, signal, onStored, onIndexing, meter });
      progress.done();
      const last = bytesToHex(store.latestBlock().id);
      printLine(
        terminal,
        `${appended} blocks appended; the ledger has ${store.blockCount()}, and the last block id is ${last}.`,
      );
    } catch (cause) {
      signal.throwIfAborted();
      if (cause instanceof LedgerSyncError && cause.code === "LedgerMismatch") throw cause;
      const isLocal = cause instanceof LedgerSyncError && cause.code === "DBError";
      const fix = isLocal ? "fix the problem above" : "check the peers and archives named in the log";
      throw new UserError("could not sync the ledger with the network", {
        cause,
        advice: `${describeKeptBlocks(store)}; ${fix}, then run the same command again`,
      });
    }
  });
}
