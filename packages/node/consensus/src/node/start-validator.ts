import { type EnclaveSite, quotingAt, startOptionsAt } from "@mobilecoin-ts/enclave";
import { type NetworkConfig, resolveNetworkConfig } from "../config/network-config.ts";
import { startConsensusEnclave } from "../enclave-host/index.ts";
import { ConsensusNode } from "./consensus-node.ts";
import type { ConsensusNodeOptions } from "./node-options.ts";
import { usefulValidationThreads } from "./validation-threads.ts";

/** The runtime for a validator's enclave and the source of its attestation evidence. */
type ValidatorEnclave = EnclaveSite;

export interface ValidatorOptions
  extends Omit<ConsensusNodeOptions, "enclave" | "quoting" | "network" | "txSourceUrls"> {
  readonly enclave: ValidatorEnclave;
  /**
   * The number of validation threads, in addition to the enclave's main thread. Defaults to the number of threads that
   * a node on a dedicated machine can use. On SGX hardware it defaults to 0, because the signed manifest limits the
   * thread count.
   */
  readonly enclaveWorkers?: number;
  readonly network: NetworkConfig;
}

/** A consensus node and its enclave. */
export interface Validator extends AsyncDisposable {
  readonly node: ConsensusNode;
  /** Stops the node and the enclave. The caller is responsible for closing the ledger. */
  close(): Promise<void>;
}

/**
 * Starts an enclave and its consensus node. If either fails during startup, both are stopped and the error is thrown.
 * Later failures are reported to `onFatal`.
 *
 * @throws Any error from `startConsensusEnclave` or `ConsensusNode.start`.
 */
export async function startValidator(options: ValidatorOptions): Promise<Validator> {
  const { enclave: site, network, logger } = options;
  const starting: { failure?: { readonly error: unknown } } = {};
  let isStarted = false;
  const onFatal = (error: unknown): void => {
    if (isStarted) options.onFatal(error);
    else starting.failure ??= { error };
  };
  const enclaveWorkers = options.enclaveWorkers ?? ("command" in site ? 0 : usefulValidationThreads());
  await using parts = new AsyncDisposableStack();
  const enclave = parts.use(
    await startConsensusEnclave({
      ...startOptionsAt(site),
      workers: enclaveWorkers,
      onLog: (level, text) => logger[level]({ enclave: true }, text),
      onExit: (reason) => onFatal(new Error(`the enclave exited: ${reason}`)),
    }),
  );
  const node = parts.use(
    await ConsensusNode.start({
      ...options,
      network: resolveNetworkConfig(network, options.peerResponderId),
      txSourceUrls: network.txSourceUrls,
      enclave: enclave.calls,
      enclaveWorkers,
      quoting: quotingAt(site, enclave),
      onFatal,
    }),
  );
  if (starting.failure !== undefined) throw starting.failure.error;
  isStarted = true;
  const running = parts.move();
  const close = (): Promise<void> => running.disposeAsync();
  return { node, close, [Symbol.asyncDispose]: close };
}
