import type { EncryptedTxOutRecord, KexRngPublicKey } from "@mobilecoin-ts/fog";
import {
  type BlockProvider,
  BlockProviderError,
  type ProvidedBlock,
  pollTimestamp,
} from "@mobilecoin-ts/fog-blocks";
import type { AddedBlock, NewInvocation, RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { type Logger, linearDelays, retry, sleep } from "@mobilecoin-ts/service";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import type { TrustedHalf } from "./enclave-handle.ts";
import type { IngestController } from "./ingest-controller.ts";
import type { IngestMetrics } from "./ingest-metrics.ts";
import type { ReportPublisher } from "./report-publisher.ts";
import type { ServerState } from "./server-state.ts";

const AFTER_ERROR_MS = 1_000;

export interface BlockScannerOptions {
  readonly enclave: TrustedHalf;
  readonly state: ServerState;
  readonly controller: Pick<IngestController, "retreat">;
  readonly publisher: ReportPublisher;
  readonly database: RecoveryDatabase;
  readonly blocks: BlockProvider;
  /** The maximum number of outputs per enclave call. */
  readonly maxTxOuts: number;
  readonly pollIntervalMs: number;
  readonly watcherTimeoutMs: number;
  readonly metrics: IngestMetrics;
  readonly logger: Logger;
  readonly signal: AbortSignal;
}

interface ScannedBlock {
  readonly records: readonly EncryptedTxOutRecord[];
  /** The new egress keys that were used for these records, in order. Wallets do not know these keys yet. */
  readonly newEgressKeys: readonly KexRngPublicKey[];
}

/** Scans blocks sequentially while the server is active (06 section 2.7.5). */
export class BlockScanner {
  readonly #options: BlockScannerOptions;

  constructor(options: BlockScannerOptions) {
    this.#options = options;
  }

  /** Scans blocks until the signal is aborted. */
  async run(): Promise<void> {
    const { state, pollIntervalMs, logger, signal } = this.#options;
    while (!signal.aborted) {
      let pauseMs = pollIntervalMs;
      try {
        if (state.isActive && (await this.#scanNext())) continue;
      } catch (error) {
        if (signal.aborted) return;
        logger.error(
          { err: error, block: state.nextBlock.toString() },
          "Failed ingesting a block, will retry",
        );
        pauseMs = AFTER_ERROR_MS;
      }
      await sleep(pauseMs, signal).catch(() => undefined);
    }
  }

  /** Scans the next block. Returns false if the ledger does not have it yet. */
  async #scanNext(): Promise<boolean> {
    const { state, blocks, metrics, watcherTimeoutMs, logger, signal } = this.#options;
    const provided = await this.#fetch(state.nextBlock);
    if (provided === undefined) return false;
    const { code, timestamp } = provided.timestamp;
    const signedAt =
      code === TimestampResultCode.TimestampFound
        ? timestamp
        : await pollTimestamp(blocks, provided.block.index, { watcherTimeoutMs, logger, signal });
    await metrics.time("process_next_block_time", () => this.#process(provided, signedAt));
    return true;
  }

  async #fetch(index: bigint): Promise<ProvidedBlock | undefined> {
    try {
      return (await this.#options.blocks.blocks([index])).blocks[0];
    } catch (error) {
      if (error instanceof BlockProviderError && error.code === "NotFound") return undefined;
      throw error;
    }
  }

  async #process(provided: ProvidedBlock, timestamp: bigint): Promise<void> {
    const { state, controller, publisher, logger, metrics } = this.#options;
    const { index } = provided.block;
    const log = { block: index.toString() };
    // The enclave scans while the report is published. Its results take effect only when the block is stored.
    const scanning = this.#scan(provided, timestamp);
    scanning.catch(() => undefined);
    const key = await this.#insist("warn", "Could not publish report to DB", () => publisher.publish());
    if (key.lost || (key.retired && index > key.publicKeyExpiry)) {
      const why = key.lost ? "was reported lost" : "is expired";
      logger.warn(log, `our ingress key ${why}. Switching to idle`);
      await scanning.catch(() => undefined);
      return controller.retreat();
    }
    const added = await this.#store(provided, timestamp, await this.#orRenewEgressKey(scanning));
    if (added.kind === "scannedByAnother") {
      logger.info(log, "Another active server did work for this block, we should become idle and back off");
      return controller.retreat();
    }
    state.invocation = added.invocation;
    state.endedInvocation = undefined;
    state.nextBlock = index + 1n;
    metrics.gauge("last_processed_block_index", Number(index));
    metrics.count("blocks_processed_count");
    logger.debug({ ...log, records: provided.txOuts.length }, "block scanned");
    void state.save();
  }

  async #scan({ block, txOuts }: ProvidedBlock, timestamp: bigint): Promise<ScannedBlock> {
    const { enclave, state, metrics, maxTxOuts } = this.#options;
    const firstOfBlock = block.cumulativeTxOutCount - BigInt(txOuts.length);
    const records: EncryptedTxOutRecord[] = [];
    const newEgressKeys = state.invocation === undefined ? [enclave.keys.egressKey] : [];
    for (let start = 0; start < txOuts.length; start += maxTxOuts) {
      const scanned = await metrics.time("ingest_txs_time", () =>
        enclave.scan({
          blockIndex: block.index,
          firstGlobalIndex: firstOfBlock + BigInt(start),
          timestamp,
          txOuts: txOuts.slice(start, start + maxTxOuts),
        }),
      );
      if (scanned.newEgressKey !== undefined) {
        // The previous egress key was not used for any record.
        if (records.length === 0) newEgressKeys.length = 0;
        newEgressKeys.push(scanned.newEgressKey);
      }
      for (const record of scanned.records) records.push(record);
    }
    return { records, newEgressKeys };
  }

  /**
   * Awaits a scan and rotates the egress key if it fails. A failed scan may have advanced search key counters for
   * records that will never be stored, and wallets would wait for those records forever.
   */
  async #orRenewEgressKey(scanning: Promise<ScannedBlock>): Promise<ScannedBlock> {
    const { state, enclave } = this.#options;
    try {
      return await scanning;
    } catch (error) {
      state.endedInvocation = state.invocation ?? state.endedInvocation;
      state.invocation = undefined;
      await enclave.renewEgressKey();
      throw error;
    }
  }

  async #store(provided: ProvidedBlock, timestamp: bigint, scanned: ScannedBlock): Promise<AddedBlock> {
    const { state, database, metrics, enclave } = this.#options;
    const { index, cumulativeTxOutCount } = provided.block;
    const begun = (egressKey: KexRngPublicKey): NewInvocation => {
      const previous = state.invocation ?? state.endedInvocation;
      return {
        ingressPublicKey: enclave.keys.ingressPublicKey,
        egressPublicKey: egressKey.publicKey,
        rngVersion: egressKey.version,
        startBlock: index,
        ...(previous === undefined ? {} : { previous }),
      };
    };
    for (const egressKey of scanned.newEgressKeys.slice(0, -1)) {
      const invocation = begun(egressKey);
      state.invocation = await this.#insist("fatal", "Could not rotate kex rng pubkey", () =>
        database.newIngestInvocation(invocation),
      );
    }
    // Register the last key atomically with the block, so that wallets never see a key without records.
    const last = scanned.newEgressKeys.at(-1);
    const invocation = last === undefined ? state.invocation : begun(last);
    if (invocation === undefined) throw new TypeError("cannot store a block without an egress key");
    return this.#insist("fatal", "add_block_data failed", () =>
      metrics.time("db_add_block_data_time", () =>
        database.addBlock(invocation, {
          blockIndex: index,
          cumulativeTxoCount: cumulativeTxOutCount,
          signatureTimestamp: timestamp,
          records: scanned.records,
        }),
      ),
    );
  }

  /** Retries `work` until it succeeds, because scanning cannot continue without it. Logs each failure. */
  #insist<T>(level: "warn" | "fatal", what: string, work: () => Promise<T>): Promise<T> {
    const { logger, signal } = this.#options;
    const attempt = async (): Promise<T> => {
      try {
        return await work();
      } catch (error) {
        logger[level]({ err: error }, `${what}, retrying`);
        throw error;
      }
    };
    const policy = {
      delays: linearDelays(1_000, 30_000),
      maxAttempts: Number.POSITIVE_INFINITY,
      jitter: false,
    };
    return retry(attempt, policy, { signal });
  }
}
