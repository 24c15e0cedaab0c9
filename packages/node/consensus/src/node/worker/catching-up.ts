import { setImmediate } from "node:timers/promises";
import type { Block } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { LedgerSync, NetworkStateTracker } from "@mobilecoin-ts/ledger-sync";
import type { Clock } from "@mobilecoin-ts/runtime";
import { isInvariantError } from "@mobilecoin-ts/runtime/internal";
import type { NodeLog } from "../node-log.ts";
import type { NodeMetrics } from "../node-metrics.ts";
import type { TxManager } from "../tx-manager.ts";
import { afterSyncAttempt, nextSyncState, type SyncState } from "./sync-state.ts";

/** The number of blocks per catch-up attempt. Each attempt starts new threads. */
const SYNC_CHUNK = 100_000;

/** The number of fetched blocks to report before yielding to the event loop. */
const BLOCKS_PER_YIELD = 256n;

/** The time that a node can be behind before it leaves consensus to catch up, in milliseconds. */
export const DEFAULT_BEHIND_GRACE_MS = 10_000;

export interface CatchingUpOptions {
  readonly store: LedgerStore;
  readonly network: Pick<NetworkStateTracker, "isBehind" | "highestBlockIndex">;
  readonly ledgerSync: Pick<LedgerSync, "attempt">;
  readonly txManager: Pick<TxManager, "settleByLedger">;
  readonly clock: Clock;
  readonly log: NodeLog;
  readonly metrics: NodeMetrics;
  readonly graceMs?: number;
  /** A signal that aborts the current attempt. */
  readonly signal: AbortSignal;
  /** Called after each block that was fetched. */
  readonly onBlock?: (block: Block) => void;
  /** The index of the last block to fetch. */
  readonly haltAtBlock?: bigint | undefined;
  /** Resolves when nothing else depends on the ledger's height, so that an attempt can append blocks. */
  readonly beforeAttempt: () => Promise<void>;
  readonly onAttemptEnd: () => void;
  /** Called if `beforeAttempt` or `onBlock` throws, or if an assertion fails. */
  readonly onFailure: (error: unknown) => void;
}

/** Whether a node currently participates in consensus. `rejoins` means that it has just caught up. */
export type Participation = "takesPart" | "rejoins" | "behind";

/**
 * Keeps a node's ledger synced by fetching blocks when it falls behind the network (04 section 2.11, step 2). An attempt runs
 * in the background, so that the node keeps buffering slots. Nothing else may append a block until `interrupt` has resolved.
 */
export class CatchingUp {
  readonly #options: CatchingUpOptions;
  #state: SyncState = { kind: "inSync" };
  /** The node cannot participate until its ledger has this many blocks. */
  #requiredCount = 1n;
  #attempt: { readonly stopping: AbortController; readonly ended: Promise<void> } | undefined;

  constructor(options: CatchingUpOptions) {
    this.#options = options;
  }

  /** Whether the node is catching up instead of participating in consensus. */
  get isBehind(): boolean {
    return this.#state.kind === "behind";
  }

  get isFetching(): boolean {
    return this.#attempt !== undefined;
  }

  /** The time of the next catch-up attempt in milliseconds, or undefined if none is scheduled. */
  get nextAttemptAt(): number | undefined {
    return this.#state.kind === "behind" && !this.isFetching ? this.#state.attemptAt : undefined;
  }

  /**
   * Compares the ledger with the network, starts an attempt if one is due, and returns the node's participation.
   */
  async step(): Promise<Participation> {
    const { store, network, clock, log, metrics, graceMs = DEFAULT_BEHIND_GRACE_MS } = this.#options;
    const count = store.blockCount();
    const isNetworkAhead = count < this.#requiredCount || network.isBehind(count - 1n);
    // Downloaded blocks must be published even if the peers' heights have fallen since.
    const isUnfinished = this.isBehind && store.deferred.count() > 0n;
    const needsBlocks = (isNetworkAhead || isUnfinished) && count <= (this.#options.haltAtBlock ?? count);
    if (!needsBlocks && this.isFetching) await this.interrupt();
    const before = this.#state;
    this.#state = nextSyncState(before, needsBlocks, clock.now(), graceMs);
    if (this.#state.kind !== "behind") {
      if (before.kind !== "behind") return "takesPart";
      log.info({ blockCount: count }, "caught up with the network");
      return "rejoins";
    }
    if (before.kind !== "behind") {
      log.warn(
        { blockCount: count, networkBlock: network.highestBlockIndex() },
        "behind the network; fetching blocks to catch up",
      );
      metrics.count("catchup_initiated");
    }
    if (!this.isFetching && clock.now() >= this.#state.attemptAt) this.#startAttempt(this.#state.failures);
    return "behind";
  }

  /** Stops the current attempt, if there is one, and resolves when it can append no more blocks. */
  async interrupt(): Promise<void> {
    this.#attempt?.stopping.abort();
    await this.#attempt?.ended;
  }

  /** Restarts the grace period or the backoff, because the node has just externalized a block. */
  recordProgress(): void {
    this.#state = this.isBehind ? afterSyncAttempt(0, true, this.#options.clock.now()) : { kind: "inSync" };
  }

  /** Leaves consensus until the ledger has this many blocks, which must be fetched from peers. */
  requireBlocks(blockCount: bigint): void {
    this.#requiredCount = blockCount;
    this.#options.metrics.count("catchup_initiated");
    this.#state = afterSyncAttempt(0, false, this.#options.clock.now());
  }

  #startAttempt(failures: number): void {
    const { signal, onFailure, onAttemptEnd } = this.#options;
    const stopping = new AbortController();
    const ended = this.#fetchBlocks(failures, AbortSignal.any([signal, stopping.signal]))
      .catch(onFailure)
      .finally(() => {
        this.#attempt = undefined;
        onAttemptEnd();
      });
    this.#attempt = { stopping, ended };
  }

  /** Makes one catch-up attempt (04 section 2.11.1). */
  async #fetchBlocks(failures: number, interrupted: AbortSignal): Promise<void> {
    const { store, ledgerSync, clock, txManager, log, metrics, signal, onBlock, haltAtBlock } = this.#options;
    await this.#options.beforeAttempt();
    const remaining =
      haltAtBlock === undefined ? SYNC_CHUNK : haltAtBlock + 1n - store.deferred.storedCount();
    const before = store.blockCount();
    try {
      await ledgerSync.attempt(Math.min(SYNC_CHUNK, Number(remaining)), interrupted);
      this.#state = afterSyncAttempt(failures, true, clock.now());
    } catch (error) {
      if (isInvariantError(error)) throw error;
      if (signal.aborted) return;
      if (!interrupted.aborted)
        log.warn({ err: error, failures: failures + 1 }, "failed to catch up; retrying");
      this.#state = afterSyncAttempt(failures, interrupted.aborted, clock.now());
    }
    const after = store.blockCount();
    if (after > before) txManager.settleByLedger();
    for (let index = before; index < after && !signal.aborted; index++) {
      onBlock?.(store.block(index));
      if ((index - before + 1n) % BLOCKS_PER_YIELD === 0n) await setImmediate();
    }
    metrics.gauge("cur_slot_num", Number(after));
  }
}
