import {
  type EnclaveBundle,
  enclaveProgram,
  type RunningEnclave,
  type StartProgramOptions,
} from "@mobilecoin-ts/enclave";
import { consensusEnclave } from "../enclave-api/index.ts";

export type RunningConsensusEnclave = RunningEnclave<typeof consensusEnclave>;

export type StartConsensusEnclaveOptions = StartProgramOptions;

/** The enclave program of a consensus node. */
export const consensusProgram = enclaveProgram(
  consensusEnclave,
  new URL("../enclave/main.ts", import.meta.url),
);

/**
 * Returns the enclave program bundled into one file, which is built once per process and directory. The bundle's hash
 * is the measurement of a simulated enclave.
 *
 * @throws EnclaveError `Bundle`
 */
export function consensusEnclaveBundle(directory?: string): Promise<EnclaveBundle> {
  return consensusProgram.bundle(directory);
}

/**
 * Starts the enclave of a consensus node. The first call to it must be `init`.
 *
 * @throws EnclaveError `Bundle`, `StartFailed`
 */
export function startConsensusEnclave(
  options: StartConsensusEnclaveOptions,
): Promise<RunningConsensusEnclave> {
  return consensusProgram.start(options);
}
