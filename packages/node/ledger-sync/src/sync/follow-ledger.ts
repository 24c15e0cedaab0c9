import { ChainCheck } from "@mobilecoin-ts/ledger";
import { pause, reasonOf, systemClock } from "@mobilecoin-ts/runtime";
import { type MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { type ChainStatus, reportChainStatus } from "@mobilecoin-ts/service/internal";
import { LedgerSyncError } from "../error.ts";
import type { PolledBlockSource } from "../sources/block-source.ts";
import { LedgerSync, type LedgerSyncOptions } from "./ledger-sync.ts";
import { PeerPoller } from "./peer-poller.ts";
import { PollSchedule } from "./poll-schedule.ts";
import { STALL_CAUSES, StallDetector, type SyncStall } from "./sync-stall.ts";

export interface FollowLedgerOptions extends Omit<LedgerSyncOptions, "peers" | "metadataFor"> {
  /** The nodes to poll for their latest block and for headers. Their names must match those in the quorum set. */
  readonly peers: readonly PolledBlockSource[];
  /** The interval at which each node is polled while the ledger is synced. */
  readonly pollIntervalMs?: number;
  /** The maximum number of blocks per attempt. By default, an attempt continues until the ledger has caught up. */
  readonly limit?: number;
  readonly signal: AbortSignal;
  /** The registry in which `followLedger` reports its position on the chain, `ledger_sync_stalled` and `ledger_sync_peer_up`. */
  readonly metrics?: MetricsRegistry;
  /** Called by `followLedger` when the ledger cannot follow the network, and with undefined when it recovers. */
  readonly onStall?: (stall: SyncStall | undefined) => void;
}

const CATCH_UP_POLL_MS = 10_000;
const MIN_FAILURE_WAIT_MS = 1_000;
const MAX_FAILURE_WAIT_MS = 15_000;

/**
 * Keeps a ledger synced with a network without participating in consensus. Polls the nodes for their latest block, and
 * catches up when a quorum is ahead. All blocks are verified, and failures are logged and retried. Resolves when the
 * signal is aborted.
 */
export async function followLedger(options: FollowLedgerOptions): Promise<void> {
  const { store, signal, metrics, onStall, log = silentLogger, clock = systemClock } = options;
  const { pollIntervalMs = 1_000 } = options;
  const schedule = new PollSchedule({ ...options, clock, log });
  const { poller } = schedule;
  const detector = new StallDetector({ clock, log, onStall });
  if (metrics !== undefined) observeFollower(metrics, options.peers, poller, detector);
  using _status =
    metrics && reportChainStatus(metrics, "ledger-sync", () => readChainStatus(options, detector.stall));
  let polledAt = clock.now();
  const sync = new LedgerSync({
    ...options,
    isRepeated: true,
    onStored(block) {
      detector.succeeded();
      options.onStored?.(block);
      // A first sync is one long attempt, during which the network moves on.
      if (clock.now() - polledAt < CATCH_UP_POLL_MS) return;
      polledAt = clock.now();
      void poller.poll();
    },
  });
  using chain = watchChain(options);
  let failures = 0;
  const backOff = async (error: unknown, stall: SyncStall, startedAt: number) => {
    failures += 1;
    log.warn({ reason: reasonOf(error), failures }, "ledger sync failed");
    detector.failed(stall, startedAt);
    await pause(clock, Math.min(MIN_FAILURE_WAIT_MS * failures, MAX_FAILURE_WAIT_MS), signal);
    await schedule.pollTogether();
  };
  await schedule.pollTogether();
  while (!signal.aborted) {
    const startedAt = clock.now();
    polledAt = startedAt;
    const noQuorum = poller.missingQuorum();
    if (noQuorum !== undefined || !sync.isBehind()) {
      try {
        // The first polls may still be pending.
        const mayResume = noQuorum !== undefined || options.network.highestBlockIndex() === undefined;
        await sync.publishWhileIdle(mayResume, signal);
      } catch (error) {
        if (signal.aborted) return;
        await backOff(error, stallOf(error, poller), startedAt);
        continue;
      }
    }
    // A ledger that is behind needs no comparison, because only the same chain can accept the next block.
    const mismatch = noQuorum !== undefined || sync.isBehind() ? undefined : await chain.findMismatch();
    if (noQuorum !== undefined) {
      detector.failed(noQuorum, startedAt);
    } else if (sync.isBehind()) {
      try {
        await appendNext(sync, options);
        failures = 0;
        // The network may have moved on during the download.
        void poller.poll();
        continue;
      } catch (error) {
        if (signal.aborted) return;
        await backOff(error, (await chain.findMismatch()) ?? stallOf(error, poller), startedAt);
        continue;
      }
    } else if (mismatch !== undefined) {
      detector.failed(mismatch, startedAt);
    } else if (poller.mayBeCurrent(store.blockCount())) {
      detector.succeeded();
    } else {
      const reason = `too few peers have block ${store.blockCount()} to form a quorum: ${poller.describe()}`;
      // The next poll must confirm the disagreement, because a new block may only just be spreading.
      detector.failed({ cause: "noAgreement", reason }, clock.now());
    }
    await schedule.pollInTurn(pollIntervalMs);
  }
}

/**
 * Syncs a ledger to the network's current block, and then returns. If it cannot start a download, it still indexes the
 * blocks of an interrupted one.
 *
 * @returns the number of blocks appended.
 * @throws LedgerSyncError area `sync`: `NoSafeBlocks` if too few nodes respond, `LedgerMismatch` if the ledger belongs to
 * a different chain, or `InvalidBlockId` if a block cannot be appended.
 * Also throws the same errors as `LedgerSync.attempt`.
 */
export async function catchUp(options: FollowLedgerOptions): Promise<number> {
  const { store, signal, log = silentLogger, clock = systemClock } = options;
  const before = store.blockCount();
  const poller = new PeerPoller({ ...options, clock, log });
  await poller.poll();
  signal.throwIfAborted();
  const noQuorum = poller.missingQuorum();
  const sync = new LedgerSync({ ...options, isRepeated: true });
  if (noQuorum !== undefined || !sync.isBehind()) await sync.publishWhileIdle(false, signal);
  if (noQuorum !== undefined) throw new LedgerSyncError("sync", "NoSafeBlocks", noQuorum.reason);
  using chain = watchChain(options);
  const requireSameChain = async () => {
    const mismatch = await chain.findMismatch();
    signal.throwIfAborted();
    if (mismatch !== undefined) throw new LedgerSyncError("sync", "LedgerMismatch", mismatch.reason);
  };
  if (!sync.isBehind()) await requireSameChain();
  const finished = new AbortController();
  try {
    const untilFinished = { ...options, signal: AbortSignal.any([signal, finished.signal]) };
    while (sync.isBehind()) await appendNext(sync, untilFinished);
  } catch (error) {
    if (!signal.aborted) await requireSameChain();
    throw error;
  } finally {
    // Cancel any merged file that is still downloading.
    finished.abort();
  }
  return Number(store.blockCount() - before);
}

/** Returns a comparison of the ledger with the peers, which stops when it is disposed or the signal is aborted. */
function watchChain({ store, peers, clock, signal }: FollowLedgerOptions) {
  const chain = new ChainCheck(store, peers, clock);
  const close = () => chain.close();
  signal.addEventListener("abort", close);
  return {
    async findMismatch(): Promise<SyncStall | undefined> {
      const verdict = await chain.check();
      return verdict.kind === "mismatch" ? { cause: "ledgerMismatch", reason: verdict.reason } : undefined;
    },
    [Symbol.dispose]() {
      signal.removeEventListener("abort", close);
      close();
    },
  };
}

/** Appends at least one block. Throws the same errors as `catchUp`. */
async function appendNext(sync: LedgerSync, { store, limit, signal }: FollowLedgerOptions): Promise<void> {
  const { appended, targetBlockIndex } = await sync.attempt(limit ?? Number.POSITIVE_INFINITY, signal);
  if (appended > 0) return;
  const text = `cannot sync to block ${targetBlockIndex}: block ${store.blockCount()} cannot follow the newest local block`;
  throw new LedgerSyncError("sync", "InvalidBlockId", text);
}

function stallOf(error: unknown, poller: PeerPoller): SyncStall {
  const code = error instanceof LedgerSyncError ? error.code : undefined;
  const reason = reasonOf(error);
  if (code === "NoSafeBlocks")
    return poller.missingQuorum() ?? { cause: "noAgreement", reason: `${reason}; ${poller.describe()}` };
  return { cause: code === "NoTransactionData" ? "archivesUnreadable" : "appendFailed", reason };
}

const STALL_DEPENDENCIES: Partial<Record<SyncStall["cause"], ChainStatus["waitingFor"]>> = {
  noQuorum: "validators",
  noAgreement: "validators",
  archivesUnreadable: "archives",
};

function readChainStatus({ store, network }: FollowLedgerOptions, stall: SyncStall | undefined): ChainStatus {
  const servedBlocks = store.blockCount();
  const highest = network.highestBlockIndex();
  return {
    servedBlocks,
    sourceBlocks: servedBlocks + store.deferred.count(),
    networkBlocks: highest === undefined ? undefined : highest + 1n,
    waitingFor: stall && STALL_DEPENDENCIES[stall.cause],
    notReadyReason: stall?.cause,
  };
}

function observeFollower(
  metrics: MetricsRegistry,
  peers: readonly PolledBlockSource[],
  poller: PeerPoller,
  detector: StallDetector,
): void {
  metrics.gauge({
    name: "ledger_sync_stalled",
    help: "1 if the ledger cannot follow the network because of this cause, otherwise 0",
    labels: ["cause"],
    collect(gauge) {
      for (const cause of STALL_CAUSES) gauge.set({ cause }, Number(detector.stall?.cause === cause));
    },
  });
  metrics.gauge({
    name: "ledger_sync_peer_up",
    help: "1 if the peer responded to its last poll, otherwise 0",
    labels: ["peer"],
    collect(gauge) {
      for (const { name } of peers) gauge.set({ peer: name }, Number(poller.isUp(name)));
    },
  });
}
