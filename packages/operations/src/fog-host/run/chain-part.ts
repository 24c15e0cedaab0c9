import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { followLedger, observeLedger, type SyncStall } from "@mobilecoin-ts/ledger-sync";
import { BACKFILL_TASK, SYNC_TASK, TimeRecorder } from "@mobilecoin-ts/ledger-sync/internal";
import { systemClock } from "@mobilecoin-ts/runtime";
import { describeProgress, ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import { watchArchives } from "../../chain/archive-watcher.ts";
import { openBlockSources } from "../../chain/block-sources.ts";
import type { PartContext, StartedPart } from "./part-context.ts";

const POLL_SECONDS = 1;
/** The longest time between polls of any two nodes. Ten nodes that are each polled once a second have this spacing. */
const POLL_SPACING_MS = 100;

/** Starts the ledger sync and the watcher. The part is ready after its first sync, even if the network is unreachable later. */
export async function startChain(context: PartContext): Promise<StartedPart> {
  const {
    settings: { chain, files },
    resources,
    logger: log,
    metrics,
    onFatal,
  } = context;
  const { network, peers, archives } = resources.use(openBlockSources(chain));
  const store = resources.use(LedgerStore.open(files.ledger, { create: true }));
  observeLedger(metrics, store);
  let isReady =
    store.blockCount() > 1n && store.deferred.count() === 0n && store.syncTarget.read() <= store.blockCount();

  const sources = { txSourceUrl: chain.archives, pollInterval: POLL_SECONDS };
  const newestBlockIndex = () => network.highestBlockIndex();
  const watcher = watchArchives(files.watcher, sources, { log, metrics, ledger: store, newestBlockIndex });
  resources.defer(() => watcher.close());

  const stop = new AbortController();
  const { db } = watcher;
  const times = new TimeRecorder({
    db,
    store,
    archives: db.urls,
    log,
    signal: stop.signal,
    trustsMajority: true,
  });
  const backfilling = times.backfill().catch(onFatal);
  let indexedShare: number | undefined;
  let stall: SyncStall | undefined;
  const meter = new ProgressMeter(systemClock, { log, task: SYNC_TASK });
  const task = { store, network, peers, archives, log, metrics, meter, times };
  const following = followLedger({
    ...task,
    acceptOrigin: true,
    signal: stop.signal,
    pollIntervalMs: Math.min(POLL_SECONDS * 1_000, POLL_SPACING_MS * peers.length),
    observeIndexing(share) {
      indexedShare = share;
    },
    onStall(current) {
      stall = current;
    },
    onStored() {
      indexedShare = undefined;
    },
  }).catch(onFatal);
  resources.defer(async () => {
    stop.abort();
    await Promise.all([following, backfilling]);
  });

  // A fixed target ends the first sync even on a busy chain.
  let lastIndex: bigint | undefined;
  const describeFirstSync = (): string | undefined => {
    lastIndex ??= network.highestBlockIndex();
    if (lastIndex === undefined) return "waiting for the network's nodes to respond";
    if (store.blockCount() > lastIndex) return undefined;
    if (indexedShare === undefined || store.deferred.count() === 0n) return describeTask(SYNC_TASK, meter);
    return `building the ledger's indexes: ${Math.floor(100 * indexedShare)}%`;
  };
  return {
    readState() {
      const syncDetail = isReady ? undefined : describeFirstSync();
      const detail =
        syncDetail ?? (times.isBackfilling ? describeTask(BACKFILL_TASK, times.meter) : undefined);
      isReady ||= detail === undefined;
      const highest = network.highestBlockIndex();
      const sync = {
        downloadedBlocks: Number(store.blockCount() + store.deferred.count()),
        networkBlocks: highest === undefined ? undefined : Number(highest) + 1,
        isStalled: stall !== undefined,
      };
      return { isReady, detail, sync, isOnWrongChain: stall?.cause === "ledgerMismatch" };
    },
  };
}

function describeTask(task: string, { progress }: ProgressMeter): string {
  return progress === undefined ? task : `${task}: ${describeProgress(progress)}`;
}
