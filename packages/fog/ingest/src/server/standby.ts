import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import type { LedgerHeight } from "@mobilecoin-ts/fog-blocks/internal";
import type { IngestCoordination, LeaseRecord } from "@mobilecoin-ts/recovery/internal";
import { abortable } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import type { TrustedHalf } from "./enclave-handle.ts";
import type { IngestController } from "./ingest-controller.ts";
import type { IngestMetrics } from "./ingest-metrics.ts";
import type { ServerState } from "./server-state.ts";
import { type LedgerPosition, TakeoverTimer } from "./takeover-timer.ts";

export interface StandbyOptions {
  readonly enclave: TrustedHalf;
  readonly state: ServerState;
  readonly controller: Pick<IngestController, "takeOver">;
  readonly coordination: IngestCoordination;
  readonly blocks: BlockProvider;
  readonly ledger: LedgerHeight;
  readonly localNodeId: string;
  readonly leaseTimeoutMs: number;
  readonly metrics: IngestMetrics;
  readonly logger: Logger;
}

/** Watches the lease of the key that an idle server holds, and takes over when it is due. */
export class Standby {
  readonly #options: StandbyOptions;
  readonly #timer: TakeoverTimer;

  constructor(options: StandbyOptions) {
    this.#options = options;
    this.#timer = new TakeoverTimer(options.leaseTimeoutMs);
    // Prometheus detects an increase only if the counter already exists.
    options.metrics.count("takeover_count", 0);
  }

  /** Observes the lease once. @throws RecoveryError; BlockProviderError */
  async check(signal: AbortSignal): Promise<void> {
    const { enclave, state, coordination, localNodeId, controller, metrics, logger } = this.#options;
    const key = enclave.keys.ingressPublicKey;
    if (state.isActive || state.keyToResume !== undefined || !state.outstandingKeys?.has(bytesToHex(key)))
      return;
    const seen = await abortable(coordination.watchLease(key, localNodeId), signal).catch(
      (error: unknown) => {
        this.#timer.reset();
        throw error;
      },
    );
    if (seen === undefined) return;
    const reason = this.#timer.observe(seen, await this.#findPosition(seen.nextBlock), performance.now());
    if (reason === undefined || signal.aborted) return;
    const isStillDue = ({ epoch, state, heartbeat, nextBlock }: LeaseRecord) =>
      epoch === seen.epoch &&
      state !== "unleased" &&
      (reason === "stalled" ? nextBlock === seen.nextBlock : heartbeat === seen.heartbeat);
    const log = { reason, previous: seen.holder };
    try {
      if (!(await controller.takeOver(key, isStillDue))) return;
      metrics.count("takeover_count");
      logger.warn(log, "took over from the active ingest server");
    } catch (error) {
      this.#timer.reset();
      logger.error({ ...log, err: error }, "cannot take over from the active ingest server");
    }
  }

  async #findPosition(nextBlock: bigint): Promise<LedgerPosition> {
    const { ledger, blocks } = this.#options;
    const { blockCount, sourceBlocks, isStalled } = ledger;
    if (isStalled || sourceBlocks !== blockCount || blockCount < nextBlock) return "behind";
    if (blockCount === nextBlock) return "current";
    return (await blocks.timestamp(nextBlock)).code === TimestampResultCode.TimestampFound
      ? "ahead"
      : "behind";
  }
}
