import { Code, ConnectError } from "@connectrpc/connect";
import type { AttestedMessage } from "@mobilecoin-ts/attestation";
import { releaseBytes } from "@mobilecoin-ts/crypto";
import type { EnclaveSite } from "@mobilecoin-ts/enclave";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import { BLOCK_POLL_INTERVAL_MS } from "@mobilecoin-ts/fog-blocks/internal";
import { ALL_BLOCKS, type StoreGauge, StoreStatus } from "@mobilecoin-ts/fog-shards";
import { type Caller, pipeBatches, QueryQueue, queryCost } from "@mobilecoin-ts/fog-shards/internal";
import { abortable } from "@mobilecoin-ts/runtime";
import { type Logger, type MetricsRegistry, PeriodicTask, type Sleep, sleep } from "@mobilecoin-ts/service";
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import { countTiers, OUTPUT_RECORD_LENGTH } from "../calls/index.ts";
import type { LedgerEnclave, LedgerMetrics } from "./ledger-server.ts";
import { type OutputBatch, OutputReader } from "./output-reader.ts";
import { checkSignedCapacity } from "./signed-capacity.ts";

/** The number of missing blocks beyond which the outputs are too old to build rings from. */
const MAX_LAG = 100n;
/** How long a request waits for the latest blocks before it is answered from the loaded ones. */
const CATCH_UP_TIMEOUT_MS = 1_000;
const ERROR_PAUSE_MS = 250;
const BYTES_PER_INDEX = 8;

export interface OutputSettings {
  /**
   * The number of outputs that the enclave can hold in oblivious memory, at about 700 bytes each. With it, the host does
   * not learn which outputs a wallet requests. By default, the host looks them up in its ledger.
   */
  readonly obliviousOutputs?: number | undefined;
}

export interface ObliviousOutputsOptions extends OutputSettings {
  /** @internal Whether a supervisor enlarges the map in time, so that a nearly full map needs no warning. */
  readonly growsAutomatically?: boolean | undefined;
  readonly enclave: LedgerEnclave;
  readonly provider: BlockProvider;
  readonly site: EnclaveSite;
  readonly pollIntervalMs?: number | undefined;
  readonly pollSleep?: Sleep;
  readonly metrics: LedgerMetrics;
  readonly registry: MetricsRegistry;
  readonly log: Logger;
  readonly onFatal: (error: unknown) => void;
}

/** Feeds every output to the enclave, and passes it the requests for them. It never falls back to the host's ledger. */
export class ObliviousOutputs implements AsyncDisposable {
  readonly #options: ObliviousOutputsOptions;
  readonly #status: StoreStatus;
  readonly #reader: OutputReader;
  readonly #queue: QueryQueue;
  readonly #lookupsPerIndex: number;
  readonly #closing = new AbortController();
  readonly #polling: PeriodicTask;
  #loading: Promise<void> | undefined;
  #hasFailed = false;
  #blockCount = 0n;
  #txOutCount = 0;
  /** The ledger's height at the latest read. */
  #sourceBlocks = 0n;

  private constructor(options: ObliviousOutputsOptions, capacity: number) {
    const {
      metrics,
      registry,
      onFatal,
      pollIntervalMs = BLOCK_POLL_INTERVAL_MS,
      pollSleep = sleep,
    } = options;
    const log = options.log.child({ map: "outputs" });
    this.#options = options;
    const gauges = { gauge: (op: StoreGauge, value: number) => metrics.gauge(`output_${op}`, value) };
    this.#status = new StoreStatus({
      capacity,
      blocks: ALL_BLOCKS,
      metrics: gauges,
      growsAutomatically: options.growsAutomatically,
      log,
      onFatal,
    });
    this.#reader = new OutputReader(options.provider);
    this.#queue = new QueryQueue({ service: "fog_ledger", metrics: registry });
    this.#lookupsPerIndex = 1 + countTiers(capacity);
    this.#polling = new PeriodicTask(() => this.#load(), {
      name: "output feed",
      intervalMs: pollIntervalMs,
      sleep: (delayMs, signal) =>
        this.#hasFailed ? sleep(ERROR_PAUSE_MS, signal) : pollSleep(delayMs, signal),
      logger: log,
    });
  }

  /**
   * Starts loading outputs, or returns undefined if the mode is off.
   *
   * @throws ShardError `InvalidState` if the option does not fit the enclave's manifest; EnclaveError
   */
  static async start(options: ObliviousOutputsOptions): Promise<ObliviousOutputs | undefined> {
    const { enclave, obliviousOutputs: capacity = 0, site } = options;
    const { capacity: signed } = await enclave.readSignedCapacity({});
    if (site.kind.startsWith("gramine") || signed > 0) checkSignedCapacity(capacity, signed);
    if (capacity === 0) return undefined;
    await enclave.openOutputs({ capacity });
    return new ObliviousOutputs(options, capacity);
  }

  /** The number of entries that the map has received. */
  get entries(): number {
    return this.#status.entries;
  }

  /** Returns a server's status, given its status without the outputs. */
  limitStatus(status: ChainStatus | undefined): ChainStatus {
    const notReadyReason = status?.notReadyReason ?? this.#notReadyReason;
    if (status !== undefined && status.servedBlocks < this.#blockCount) return { ...status, notReadyReason };
    return { ...status, servedBlocks: this.#blockCount, notReadyReason };
  }

  /**
   * Loads the blocks that a wallet may have learned of since the last poll.
   *
   * @throws ConnectError UNAVAILABLE if the map is not current enough for a wallet to choose mixins from it
   */
  async catchUp(): Promise<void> {
    this.#requireReady();
    // A failure is logged by the next poll.
    await abortable(this.#load(), AbortSignal.timeout(CATCH_UP_TIMEOUT_MS)).catch(() => undefined);
    this.#requireReady();
  }

  #requireReady(): void {
    const reason = this.#notReadyReason;
    if (reason === undefined) return;
    throw new ConnectError(
      reason === "loadingStopped"
        ? "the server's map of outputs is full; the operator must restart it with a larger --oblivious-outputs"
        : "the server has not finished loading outputs",
      Code.Unavailable,
    );
  }

  /** Returns the encrypted response to a request. @throws ConnectError UNAVAILABLE; EnclaveError */
  async answer(request: AttestedMessage, caller: Caller): Promise<AttestedMessage> {
    await this.catchUp();
    const cost = queryCost(request, BYTES_PER_INDEX / this.#lookupsPerIndex);
    const { answerClient } = this.#status.guard({ answerClient: this.#options.enclave.getOutputs });
    return this.#queue.query(cost, caller, () => answerClient(request));
  }

  get #notReadyReason(): string | undefined {
    return (
      this.#status.chainFacts.notReadyReason ??
      (this.#blockCount + MAX_LAG < this.#sourceBlocks ? "farBehind" : undefined)
    );
  }

  /** Loads all available blocks. Concurrent callers share one pass. */
  #load(): Promise<void> {
    this.#loading ??= this.#loadAll()
      .catch((error: unknown) => {
        this.#hasFailed = true;
        if (!this.#status.stopIfRejected(error)) throw error;
      })
      .finally(() => {
        this.#loading = undefined;
      });
    return this.#loading;
  }

  async #loadAll(): Promise<void> {
    const { provider, enclave } = this.#options;
    const { signal } = this.#closing;
    this.#hasFailed = false;
    while (!this.#status.hasStopped) {
      signal.throwIfAborted();
      // Count the pending blocks first, so that the initial load cannot miss those that become visible in between.
      const pending = this.#status.isLoaded ? 0n : ((await provider.pendingBlockCount?.()) ?? 0n);
      this.#sourceBlocks = await provider.blockCount();
      if (this.#blockCount < this.#sourceBlocks) {
        await pipeBatches(this.#readAvailable(), (outputs) => this.#add(outputs));
      } else if (this.#status.isLoaded || pending > 0n) return;
      else await this.#status.finishLoading({ finishLoading: enclave.finishOutputs }, signal);
    }
  }

  /** Yields the outputs of whole blocks, up to the ledger's height at the latest read. */
  async *#readAvailable(): AsyncGenerator<OutputBatch> {
    for (let start = this.#blockCount; start < this.#sourceBlocks;) {
      this.#closing.signal.throwIfAborted();
      for (const batch of await this.#reader.read(start, this.#sourceBlocks, this.#status.batchSize)) {
        start = batch.blockCount;
        yield batch;
      }
    }
  }

  async #add(outputs: OutputBatch): Promise<void> {
    await this.#options.enclave.addOutputs({ ...outputs, firstIndex: this.#txOutCount });
    this.#blockCount = outputs.blockCount;
    const count = outputs.records.length / OUTPUT_RECORD_LENGTH;
    this.#txOutCount += count;
    this.#status.added(count);
    this.#status.reached(outputs.blockCount);
    releaseBytes(outputs.records);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort();
    this.#status[Symbol.dispose]();
    await this.#polling.close();
  }
}
