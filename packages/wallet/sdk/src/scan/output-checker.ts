import type { Scalar } from "@mobilecoin-ts/curve";
import { sleep } from "@mobilecoin-ts/runtime";
import { type CheckedOutputs, checkOutputs } from "./check-outputs.ts";
import { scannableOutputs } from "./scannable-outputs.ts";
import type { ScannedBlock } from "./scanned-block.ts";

/** The parameters for checking outputs. */
export interface CheckOptions {
  readonly viewPrivateKey: Scalar;
  /** An upper bound on the token ids of all outputs, if known. */
  readonly highestTokenId: bigint | undefined;
}

/** Checks outputs against one view key. */
export interface OutputChecker extends Disposable {
  /** The preferred number of outputs per batch. */
  readonly batchSize: number;
  /** The maximum number of batches in flight. */
  readonly batchesAhead: number;
  /** Checks all outputs in `blocks` as a single batch. */
  check(blocks: readonly ScannedBlock[]): Promise<CheckedOutputs>;
}

/** The time after which a scan yields to the event loop, in milliseconds. */
const YIELD_INTERVAL_MS = 20;

/** Checks outputs on the calling thread, and periodically yields to the event loop. */
export class InlineChecker implements OutputChecker {
  readonly batchSize = 128;
  readonly batchesAhead = 1;
  readonly #options: CheckOptions;
  #lastYieldAt = performance.now();

  constructor(options: CheckOptions) {
    this.#options = options;
  }

  async check(blocks: readonly ScannedBlock[]): Promise<CheckedOutputs> {
    if (performance.now() - this.#lastYieldAt > YIELD_INTERVAL_MS) {
      await sleep(0);
      this.#lastYieldAt = performance.now();
    }
    return checkHere(blocks, this.#options);
  }

  [Symbol.dispose](): void {}
}

/** Checks the outputs of blocks synchronously on the calling thread. */
export function checkHere(
  blocks: readonly ScannedBlock[],
  { viewPrivateKey, highestTokenId }: CheckOptions,
): CheckedOutputs {
  return checkOutputs(viewPrivateKey, scannableOutputs(blocks), highestTokenId);
}
