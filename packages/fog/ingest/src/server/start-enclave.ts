import type { Measurement } from "@mobilecoin-ts/attestation";
import { quotingAt, ReportCache, remoteRefusalOf, startOptionsAt } from "@mobilecoin-ts/enclave";
import type { Logger } from "@mobilecoin-ts/service";
import type { IngestKeys } from "../enclave-api/index.ts";
import { ingestEnclaveProgram } from "../enclave-host/index.ts";
import { type IngestEnclaveCalls, TrustedHalf } from "./enclave-handle.ts";
import type { IngestMetrics } from "./ingest-metrics.ts";
import type { IngestServerOptions } from "./ingest-server-options.ts";

export interface StartTrustedHalfOptions
  extends Pick<
    IngestServerOptions,
    "localNodeId" | "enclave" | "enclaveWorkers" | "bundleFolder" | "signal"
  > {
  readonly userCapacity: number;
  /** The sealed key from an earlier run. */
  readonly sealedIngressKey: Uint8Array | undefined;
  readonly metrics: IngestMetrics;
  readonly logger: Logger;
  readonly onFatal: (error: unknown) => void;
}

export interface StartedTrustedHalf extends AsyncDisposable {
  readonly enclave: TrustedHalf;
  /** Whether the enclave could not unseal the saved key, and generated a new one instead. */
  readonly isKeyRejected: boolean;
  /** The enclave's measurement, if it is simulated. */
  readonly measurement: Measurement | undefined;
  /** Returns whether the enclave has stopped responding. */
  readonly isSilent: () => boolean;
}

/** Starts the enclave and waits for its attestation evidence. @throws EnclaveError; the signal's reason */
export async function startTrustedHalf(options: StartTrustedHalfOptions): Promise<StartedTrustedHalf> {
  const { enclave: site, bundleFolder, metrics, logger, onFatal, signal } = options;
  await using parts = new AsyncDisposableStack();
  const running = parts.use(
    await ingestEnclaveProgram.start({
      ...startOptionsAt(site),
      workers: options.enclaveWorkers ?? 0,
      capacity: options.userCapacity,
      ...(bundleFolder === undefined ? {} : { bundleFolder }),
      stopsIfFrozen: true,
      onLog: (level, text) => logger[level]({ enclave: true }, text),
      onExit: (reason) => onFatal(new Error(`the enclave exited: ${reason}`)),
    }),
  );
  const { keys, isKeyRejected } = await initialise(running.calls, options);
  let enclave: TrustedHalf | undefined;
  const reports = parts.use(
    await ReportCache.start({
      enclave: running.calls,
      provider: quotingAt(site, running),
      ...(signal === undefined ? {} : { signal }),
      onEvidence() {
        enclave?.onNewEvidence();
        metrics.gauge("enclave_attestation_evidence_timestamp", Math.floor(Date.now() / 1000));
      },
      onFailure: (error, pauseMs) =>
        logger.error({ err: error, retryMs: pauseMs }, "update_enclave_report_cache failed"),
    }),
  );
  enclave = new TrustedHalf({ calls: running.calls, keys, reports, logger });
  const all = parts.move();
  return {
    enclave,
    isKeyRejected,
    measurement: running.measurement,
    isSilent: () => running.isSilent(),
    [Symbol.asyncDispose]: () => all.disposeAsync(),
  };
}

async function initialise(
  calls: IngestEnclaveCalls,
  { localNodeId: responderId, userCapacity, sealedIngressKey }: StartTrustedHalfOptions,
): Promise<{ keys: IngestKeys; isKeyRejected: boolean }> {
  try {
    return { keys: await calls.init({ responderId, userCapacity, sealedIngressKey }), isKeyRejected: false };
  } catch (error) {
    // Any other failure, such as a lack of memory, must not cost the server its key.
    const code = remoteRefusalOf(error)?.code;
    if (code !== "Unseal" && code !== "Key") throw error;
    const keys = await calls.init({ responderId, userCapacity, sealedIngressKey: undefined });
    return { keys, isKeyRejected: true };
  }
}
