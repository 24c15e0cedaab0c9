import type { IngressKeyStatus, RecoveryDatabase } from "@mobilecoin-ts/recovery";
import type { TrustedHalf } from "./enclave-handle.ts";
import type { IngestMetrics } from "./ingest-metrics.ts";
import type { LeaseKeeper } from "./lease-keeper.ts";
import type { ServerState } from "./server-state.ts";

export interface ReportPublisherOptions {
  readonly enclave: TrustedHalf;
  readonly state: ServerState;
  readonly database: RecoveryDatabase;
  readonly lease: Pick<LeaseKeeper, "current">;
  /** The report id that appears in users' addresses. */
  readonly fogReportId: string;
  readonly metrics: IngestMetrics;
}

/** Publishes the key to which senders encrypt hints, and the block at which it expires (06 section 2.8.2). */
export class ReportPublisher {
  readonly #options: ReportPublisherOptions;
  /** The evidence that this server last wrote to the report. */
  #evidence: Uint8Array | undefined;

  constructor(options: ReportPublisherOptions) {
    this.#options = options;
  }

  /**
   * Publishes a report unless the key is retired or lost, and returns the key's status.
   *
   * @param blockIndex The last block that is about to be scanned. The report expires one expiry window later.
   * @throws IngestError `PublishReport`; RecoveryError; any error from refreshing the attestation evidence
   */
  async publish(blockIndex: bigint): Promise<IngressKeyStatus> {
    const { enclave, state, database, lease, fogReportId, metrics } = this.#options;
    const { ingressPublicKey } = enclave.keys;
    const publicKeyExpiry = blockIndex + state.expiryWindow;
    const evidence = await enclave.evidence();
    const status = await database.publishReport({
      fogReportId,
      ingressPublicKey,
      evidence,
      publicKeyExpiry,
      lease: lease.current,
      ...(state.invocation === undefined ? {} : { invocation: state.invocation }),
    });
    if (!status.retired && !status.lost) {
      metrics.gauge("last_published_pubkey_expiry", Number(publicKeyExpiry));
      this.#evidence = evidence;
    }
    return status;
  }

  /**
   * Updates the report if the enclave has newer evidence. Without new blocks, the published evidence would otherwise
   * expire, and no sender could then create the block that renews it. For the same reason, publishes a report if a lost
   * key's report was withdrawn. Throws the same errors as `publish`.
   */
  async renew(): Promise<void> {
    const { enclave, state, database, lease, fogReportId } = this.#options;
    if (!(await database.coordination.hasReport(fogReportId))) await this.publish(state.nextBlock);
    const { ingressPublicKey } = enclave.keys;
    const evidence = await enclave.evidence();
    if (evidence === this.#evidence) return;
    await database.renewReport({ fogReportId, ingressPublicKey, evidence, lease: lease.current });
    this.#evidence = evidence;
  }
}
