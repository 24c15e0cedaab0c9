import { equalBytes } from "@mobilecoin-ts/crypto";
import { remoteRefusalOf } from "@mobilecoin-ts/enclave";
import type { EncryptedTxOutRecord, KexRngPublicKey } from "@mobilecoin-ts/fog";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import {
  type AddedBlock,
  type IngestedBlock,
  type NewInvocation,
  type RecoveryDatabase,
  RecoveryError,
  type ScanPosition,
} from "@mobilecoin-ts/recovery";
import type { ChainMark } from "@mobilecoin-ts/recovery/internal";
import { retry } from "@mobilecoin-ts/runtime";
import { type Logger, linearDelays, type Sleep, sleep } from "@mobilecoin-ts/service";
import { IngestError } from "../error.ts";
import { type BlockToScan, readBatch } from "./block-batch.ts";
import type { ChainCheck } from "./chain-check.ts";
import type { TrustedHalf } from "./enclave-handle.ts";
import type { IngestController } from "./ingest-controller.ts";
import type { IngestMetrics } from "./ingest-metrics.ts";
import type { IngestStatus } from "./ingest-status.ts";
import { isLeaseLost, type LeaseKeeper } from "./lease-keeper.ts";
import type { ReportPublisher } from "./report-publisher.ts";
import type { ServerState } from "./server-state.ts";

const AFTER_ERROR_MS = 1_000;
/** It is shorter than the lease timeout, so that the server does not look stalled after a database outage. */
const MAX_RETRY_DELAY_MS = 5_000;
const PROGRESS_INTERVAL_MS = 10_000;

/** The number of polls without a new block after which the server checks that the database still has its blocks. */
const POLLS_PER_CHECK = 40;
/** The time after which that check is due even if there were fewer polls. */
const MAX_CHECK_INTERVAL_MS = 5_000;

/** The maximum number of outputs in a batch of several blocks. Larger batches are hardly faster. */
const MAX_BATCH_TX_OUTS = 512;

export interface BlockScannerOptions {
  readonly enclave: TrustedHalf;
  readonly state: ServerState;
  readonly status: IngestStatus;
  readonly controller: Pick<IngestController, "retreat" | "rewindToDatabase">;
  readonly publisher: ReportPublisher;
  readonly lease: Pick<LeaseKeeper, "current" | "loss">;
  readonly chain: ChainCheck;
  readonly database: RecoveryDatabase;
  readonly blocks: BlockProvider;
  /** The maximum number of outputs per enclave call. */
  readonly maxTxOuts: number;
  readonly userCapacity: number;
  readonly pollIntervalMs: number;
  readonly pollSleep: Sleep;
  readonly watcherTimeoutMs: number;
  readonly metrics: IngestMetrics;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  /** Called if scanning stops permanently. */
  readonly onFatal: (error: unknown) => void;
}

interface ScannedBatch {
  readonly blocks: readonly IngestedBlock[];
  /** The new egress keys that were used for these records, in order. Wallets do not know these keys yet. */
  readonly newEgressKeys: readonly KexRngPublicKey[];
}

/**
 * Scans blocks in order while the server is active (06 section 2.7.5). If the server is behind, it processes several
 * blocks as a batch, with one report, one enclave call and one transaction.
 */
export class BlockScanner {
  readonly #options: BlockScannerOptions;
  /**
   * Whether search key counters may have advanced for records that are not stored. The egress key must then be rotated
   * before the next scan, because wallets would wait for those records forever.
   */
  #hasUnstoredRecords = false;
  /** The last block of a batch that failed. Blocks up to it are scanned singly, so that a bad one delays no earlier one. */
  #failedThrough = -1n;
  #progressLoggedAt = Number.NEGATIVE_INFINITY;
  #emptyPolls = 0;
  #checkedAt = 0;
  /** The last block that this server stored. The next one needs no comparison with the database if it is its child. */
  #mark: ChainMark | undefined;

  constructor(options: BlockScannerOptions) {
    this.#options = options;
    // Prometheus detects an increase only if the counter already exists.
    options.metrics.count("blocks_lost_count", 0);
  }

  /** Scans blocks until the signal is aborted or the enclave's user table breaks. */
  async run(): Promise<void> {
    const { state, status, pollIntervalMs, pollSleep, logger, signal, onFatal } = this.#options;
    while (!signal.aborted) {
      status.update();
      let hasFailed = false;
      try {
        if (state.isActive && (await this.#scanWhileLeased())) continue;
      } catch (error) {
        if (signal.aborted) return;
        const log = { err: error, block: state.nextBlock.toString() };
        if (remoteRefusalOf(error)?.code === "StashFull") {
          const message = "the enclave's user table is broken, so scanning has stopped; restart the server";
          logger.fatal(log, message);
          return onFatal(new IngestError("UserTableBroken", message, error));
        }
        logger.error(log, "Failed ingesting a block, will retry");
        hasFailed = true;
      }
      // A new block shortens `pollSleep`, but must not shorten the pause after an error.
      const pausing = hasFailed ? sleep(AFTER_ERROR_MS, signal) : pollSleep(pollIntervalMs, signal);
      await pausing.catch(() => undefined);
    }
  }

  /** Scans the next batch, or becomes idle if another server has taken over. */
  async #scanWhileLeased(): Promise<boolean> {
    const { lease, status, logger } = this.#options;
    const { loss } = lease;
    try {
      loss.throwIfAborted();
      return await this.#scanNext(loss);
    } catch (error) {
      if (!loss.aborted && !isLeaseLost(error)) throw error;
      logger.warn("another server has taken over the ingress key; switching to idle");
      status.awaitsTimestamp = false;
      await this.#retreat();
      return false;
    }
  }

  /** Scans the next batch. Returns false if the ledger has no new block. */
  async #scanNext(loss: AbortSignal): Promise<boolean> {
    const { state, status, metrics, maxTxOuts, userCapacity, signal } = this.#options;
    // A batch is scanned again if it fills the user table, so it must be small compared to the table.
    const limit =
      state.nextBlock > this.#failedThrough ? Math.min(MAX_BATCH_TX_OUTS, maxTxOuts, userCapacity / 4) : 0;
    const batch = await readBatch(state.nextBlock, {
      ...this.#options,
      maxTxOuts: limit,
      signal: AbortSignal.any([signal, loss]),
      onTimestampWait() {
        status.awaitsTimestamp = true;
      },
    });
    status.awaitsTimestamp = false;
    const last = batch.at(-1);
    try {
      if (last === undefined) await this.#checkDatabase();
      else await metrics.time("process_next_block_time", () => this.#process(batch));
      return last !== undefined;
    } catch (error) {
      if (isStalePosition(error)) {
        await this.#rewind(error);
        return true;
      }
      if (last !== undefined && batch.length > 1) this.#failedThrough = last.blockIndex;
      throw error;
    }
  }

  get #position(): ScanPosition {
    const { enclave, state, lease } = this.#options;
    const { nextBlock, invocation, ingressKeys } = state;
    return {
      ingressPublicKey: enclave.keys.ingressPublicKey,
      nextBlock,
      invocation,
      keyCount: ingressKeys.length,
      lease: lease.current,
    };
  }

  /** Checks the position periodically, so that lost blocks are restored without a new block. Also keeps the report current. */
  async #checkDatabase(): Promise<void> {
    const isOverdue = performance.now() - this.#checkedAt >= MAX_CHECK_INTERVAL_MS;
    if (this.#emptyPolls++ % POLLS_PER_CHECK !== 0 && !isOverdue) return;
    this.#checkedAt = performance.now();
    const { status, database, publisher } = this.#options;
    try {
      await status.database.track(() => database.checkScanPosition(this.#position));
      await publisher.renew();
    } catch (error) {
      // An outage is harmless until there is a block to store, and is logged then.
      if (!(error instanceof RecoveryError && error.retryable)) throw error;
    }
  }

  /** Continues after the last block in the database, with a new egress key so that no search key is used twice. */
  async #rewind(reason: unknown): Promise<void> {
    const { state, controller, metrics, logger } = this.#options;
    const { nextBlock } = state;
    this.#hasUnstoredRecords = true;
    await controller.rewindToDatabase();
    const log = { err: reason, block: state.nextBlock.toString() };
    if (state.nextBlock < nextBlock) {
      metrics.count("blocks_lost_count", Number(nextBlock - state.nextBlock));
      logger.error(log, "the recovery database has lost blocks; scanning them again");
    } else logger.warn(log, "the ingest invocation is no longer valid; rotating the egress key");
  }

  async #process(batch: readonly BlockToScan[]): Promise<void> {
    const { state, publisher, logger } = this.#options;
    const originId = await this.#verifyChain(batch[0]!);
    if (this.#hasUnstoredRecords) await this.#renewEgressKey();
    this.#hasUnstoredRecords = true;
    // The enclave scans while the report is published. Its results take effect only when the blocks are stored.
    const scanning = this.#scan(batch);
    scanning.catch(() => undefined);
    const key = await this.#insist("warn", "Could not publish report to DB", () =>
      publisher.publish(batch.at(-1)!.blockIndex),
    ).catch(async (error: unknown) => {
      // The scan must finish before the egress key is rotated, or it could advance the new key's counters.
      await scanning.catch(() => undefined);
      throw error;
    });
    const count = key.lost
      ? 0
      : batch.filter(({ blockIndex }) => !key.retired || blockIndex <= key.publicKeyExpiry).length;
    if (count > 0) {
      const { blocks, newEgressKeys } = await scanning;
      const { blockIndex, blockId } = batch[count - 1]!;
      const mark = { originId, blockIndex, blockId };
      const added = await this.#store({ blocks: blocks.slice(0, count), newEgressKeys }, mark);
      if (added.kind === "scannedByAnother") {
        logger.info(
          { block: state.nextBlock.toString() },
          "Another active server did work for this block, we should become idle and back off",
        );
        return this.#retreat();
      }
      this.#mark = mark;
      this.#advance(added.invocation, count);
    }
    if (count < batch.length) {
      const why = key.lost ? "was reported lost" : "is expired";
      logger.warn({ block: state.nextBlock.toString() }, `our ingress key ${why}. Switching to idle`);
      await scanning.catch(() => undefined);
      return this.#retreat();
    }
    this.#hasUnstoredRecords = false;
  }

  /** Checks that a block belongs to the database's chain, and returns the origin's id. @throws IngestError `WrongChain` */
  async #verifyChain({ parentId }: BlockToScan): Promise<Uint8Array> {
    const { chain, state, status } = this.#options;
    const mark = state.invocation === undefined ? undefined : this.#mark;
    if (mark !== undefined && equalBytes(mark.blockId, parentId)) return mark.originId;
    return chain.verify(status.database);
  }

  /** Records that an invocation has stored the next `count` blocks. */
  #advance(invocation: bigint, count: number): void {
    const { state, metrics, logger } = this.#options;
    state.invocation = invocation;
    state.endedInvocation = undefined;
    state.nextBlock += BigInt(count);
    const last = state.nextBlock - 1n;
    metrics.gauge("last_processed_block_index", Number(last));
    metrics.count("blocks_processed_count", count);
    const log = { block: last.toString(), blocks: count };
    logger.debug(log, "blocks scanned");
    if (count > 1 && performance.now() - this.#progressLoggedAt >= PROGRESS_INTERVAL_MS) {
      this.#progressLoggedAt = performance.now();
      logger.info(log, "catching up with the ledger");
    }
    void state.save();
  }

  async #retreat(): Promise<void> {
    await this.#options.controller.retreat();
    this.#hasUnstoredRecords = false;
  }

  async #renewEgressKey(): Promise<void> {
    const { state, enclave } = this.#options;
    state.endedInvocation = state.invocation ?? state.endedInvocation;
    state.invocation = undefined;
    await enclave.renewEgressKey();
  }

  /**
   * Scans a batch. Only a batch of one large block needs several enclave calls, so the records of a batch of several
   * blocks always derive from one egress key.
   */
  async #scan(batch: readonly BlockToScan[]): Promise<ScannedBatch> {
    const { enclave, state, metrics, maxTxOuts } = this.#options;
    const records = batch.map((): EncryptedTxOutRecord[] => []);
    const newEgressKeys = state.invocation === undefined ? [enclave.keys.egressKey] : [];
    const longest = Math.max(...batch.map(({ txOuts }) => txOuts.length));
    for (let start = 0; start < longest; start += maxTxOuts) {
      const blocks = batch.map(({ blockIndex, cumulativeTxoCount, signatureTimestamp, txOuts }) => ({
        blockIndex,
        firstGlobalIndex: cumulativeTxoCount - BigInt(txOuts.length - start),
        timestamp: signatureTimestamp,
        txOuts: txOuts.slice(start, start + maxTxOuts),
      }));
      const scanned = await metrics.time("ingest_txs_time", () => enclave.scan({ blocks }));
      if (scanned.newEgressKey !== undefined) {
        // The previous egress key was not used for any record.
        if (records.every(({ length }) => length === 0)) newEgressKeys.length = 0;
        newEgressKeys.push(scanned.newEgressKey);
      }
      for (const [i, block] of scanned.blocks.entries()) records[i] = records[i]!.concat(block.records);
    }
    return { blocks: batch.map((block, i) => ({ ...block, records: records[i]! })), newEgressKeys };
  }

  async #store({ blocks, newEgressKeys }: ScannedBatch, mark: ChainMark): Promise<AddedBlock> {
    const { state, database, metrics, enclave } = this.#options;
    const invocationOf = (egressKey: KexRngPublicKey): NewInvocation => {
      const previous = state.invocation ?? state.endedInvocation;
      return {
        ingressPublicKey: enclave.keys.ingressPublicKey,
        egressPublicKey: egressKey.publicKey,
        rngVersion: egressKey.version,
        startBlock: state.nextBlock,
        ...(previous === undefined ? {} : { previous }),
      };
    };
    for (const egressKey of newEgressKeys.slice(0, -1)) {
      const invocation = invocationOf(egressKey);
      state.invocation = await this.#insist("fatal", "Could not rotate kex rng pubkey", () =>
        database.newIngestInvocation(invocation),
      );
    }
    // Register the last key atomically with the blocks, so that wallets never see a key without records.
    const last = newEgressKeys.at(-1);
    const invocation = last === undefined ? state.invocation : invocationOf(last);
    if (invocation === undefined) throw new TypeError("cannot store a block without an egress key");
    return this.#insist("fatal", "add_block_data failed", () =>
      metrics.time("db_add_block_data_time", () =>
        database.addBlocks(invocation, blocks, { ...this.#position, mark }),
      ),
    );
  }

  /**
   * Retries `work` until it succeeds, because scanning cannot continue without it. Logs each failure.
   *
   * @throws RecoveryError if the server's position is stale or its lease is lost, which no retry can fix
   */
  #insist<T>(level: "warn" | "fatal", what: string, work: () => Promise<T>): Promise<T> {
    const { status, logger, signal } = this.#options;
    const isRetryable = (error: unknown) => !isStalePosition(error) && !isLeaseLost(error);
    const attempt = async (): Promise<T> => {
      try {
        return await status.database.track(work);
      } catch (error) {
        if (isRetryable(error)) logger[level]({ err: error }, `${what}, retrying`);
        throw error;
      }
    };
    const policy = {
      delays: linearDelays(AFTER_ERROR_MS, MAX_RETRY_DELAY_MS),
      maxAttempts: Number.POSITIVE_INFINITY,
      jitter: false,
    };
    return retry(attempt, policy, { signal, isRetryable });
  }
}

function isStalePosition(error: unknown): boolean {
  return error instanceof RecoveryError && ["StaleScanPosition", "MissingIngressKey"].includes(error.code);
}
