import type { QuotingPlatform } from "@mobilecoin-ts/attestation";
import type { SealKeys } from "./seal.ts";

/** The SGX features that a trusted program uses, either real or simulated. */
export interface EnclavePlatform extends QuotingPlatform, SealKeys {
  /**
   * Returns the quote of the latest report, or undefined if there is no report yet. Defined only if the enclave must
   * obtain its own quotes, as under Gramine. On other platforms, the host obtains them.
   */
  readonly lastQuote?: () => Uint8Array | undefined;
}

/** Runs the program's named tasks in other threads inside the enclave. */
export interface TaskPool {
  /** The number of worker threads, or 0 if tasks run in the caller's thread. */
  readonly size: number;
  /**
   * Runs a task and returns its output. If the task throws in a worker, rejects with `EnclaveError` `CallFailed`.
   *
   * @param worker The index of the worker, for a task that stores state in its thread. Defaults to the least busy one.
   */
  run(task: string, input: Uint8Array, worker?: number): Promise<Uint8Array>;
}

export type LogLevel = "debug" | "info" | "warn" | "error";

/** The facilities that are available to a trusted program. */
export interface EnclaveEnvironment {
  readonly platform: EnclavePlatform;
  readonly pool: TaskPool;
  /** Writes to the host's log. The log is not confidential, so never write secrets to it. */
  readonly log: (level: LogLevel, text: string) => void;
}

/** A function from bytes to bytes that the pool's workers run. A worker that is replaced loses the function's state. */
export type EnclaveTask = (input: Uint8Array) => Uint8Array | Promise<Uint8Array>;
