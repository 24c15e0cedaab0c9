import { abortable, type Clock, reasonOf, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { type Logger, silentLogger } from "@mobilecoin-ts/service";
import { LedgerSyncError } from "../error.ts";
import type { PolledBlockSource } from "../sources/block-source.ts";
import { DEFAULT_SYNC_LIMIT, LedgerSync, type LedgerSyncOptions } from "./ledger-sync.ts";

export interface FollowLedgerOptions extends Omit<LedgerSyncOptions, "peers" | "metadataFor"> {
  /** The nodes to poll for their latest block and for headers. Their names must match those in the quorum set. */
  readonly peers: readonly PolledBlockSource[];
  /** The delay between polls while the ledger is synced. */
  readonly pollIntervalMs?: number;
  readonly limit?: number;
  readonly signal: AbortSignal;
}

const POLL_TIME_LIMIT_MS = 10_000;
const MIN_FAILURE_WAIT_MS = 1_000;
const MAX_FAILURE_WAIT_MS = 60_000;

/**
 * Keeps a ledger synced with a network without participating in consensus. Polls the nodes for their latest block, and
 * catches up when a quorum is ahead. All blocks are verified, and failures are logged and retried. Resolves when the
 * signal is aborted.
 */
export async function followLedger(options: FollowLedgerOptions): Promise<void> {
  const { network, peers, signal, log = silentLogger, clock = systemClock } = options;
  const { pollIntervalMs = 1_000, limit = DEFAULT_SYNC_LIMIT } = options;
  const sync = new LedgerSync(options);
  let failures = 0;
  while (!signal.aborted) {
    let waitMs = pollIntervalMs;
    try {
      if (!sync.isBehind()) await pollNetwork({ network, peers, clock, log, signal });
      if (sync.isBehind()) {
        const { appended } = await sync.attempt(limit, signal);
        if (appended > 0) waitMs = 0;
      }
      failures = 0;
    } catch (error) {
      if (signal.aborted) return;
      failures += 1;
      waitMs = Math.min(MIN_FAILURE_WAIT_MS * failures, MAX_FAILURE_WAIT_MS);
      log.warn({ reason: reasonOf(error), failures }, "ledger sync failed");
      await pollNetwork({ network, peers, clock, log, signal });
    }
    if (waitMs > 0) await clock.sleep(waitMs, signal).catch(() => {});
  }
}

/**
 * Syncs a ledger to the network's current block, and then returns.
 *
 * @returns the number of blocks appended.
 * @throws LedgerSyncError area `sync`: `NoSafeBlocks` if too few nodes respond, or `InvalidBlockId` if a block cannot
 * be appended. Also throws the same errors as `LedgerSync.attempt`.
 */
export async function catchUp(options: FollowLedgerOptions): Promise<number> {
  const { store, network, peers, signal, log = silentLogger, clock = systemClock } = options;
  const before = store.blockCount();
  await pollNetwork({ network, peers, clock, log, signal });
  signal.throwIfAborted();
  if (network.highestBlockIndex() === undefined) {
    throw new LedgerSyncError(
      "sync",
      "NoSafeBlocks",
      "too few nodes reported their latest block to form a quorum",
    );
  }
  const sync = new LedgerSync(options);
  while (sync.isBehind()) {
    const { appended, targetBlockIndex } = await sync.attempt(options.limit, signal);
    if (appended === 0) {
      const text = `cannot sync to block ${targetBlockIndex}: block ${store.blockCount()} cannot follow the newest local block`;
      throw new LedgerSyncError("sync", "InvalidBlockId", text);
    }
  }
  return Number(store.blockCount() - before);
}

/** Polls every node for its latest block and records the results. A node that fails keeps its previous value. */
async function pollNetwork(options: {
  readonly network: LedgerSyncOptions["network"];
  readonly peers: readonly PolledBlockSource[];
  readonly clock: Clock;
  readonly log: Logger;
  readonly signal: AbortSignal;
}): Promise<void> {
  const { network, peers, clock, log, signal } = options;
  await Promise.all(
    peers.map(async (peer) => {
      try {
        const { index } = await withTimeLimit(
          clock,
          POLL_TIME_LIMIT_MS,
          signal,
          "the request timed out",
          (limited) => abortable(peer.lastBlockInfo(limited), limited),
        );
        network.observe({ responderId: peer.name, publicKey: new Uint8Array(0) }, index, true);
      } catch (error) {
        if (!signal.aborted) log.warn({ peer: peer.name, reason: reasonOf(error) }, "failed to poll a node");
      }
    }),
  );
}
