import type { Scalar } from "@mobilecoin-ts/curve";
import { sleep } from "@mobilecoin-ts/runtime";
import type { ScannedBlock } from "../network/ledger-access.ts";
import { type CheckedOutputs, checkOutputs } from "./check-outputs.ts";
import { scannableOutputs } from "./scannable-outputs.ts";

/** What outputs are checked against. */
export interface CheckOptions {
  readonly viewPrivateKey: Scalar;
  /** Of all outputs, where that is known. */
  readonly highestTokenId: bigint | undefined;
}

/** Checks outputs against one view key. */
export interface OutputChecker extends Disposable {
  /** How many outputs are best checked together. */
  readonly batchSize: number;
  /** How many such batches it may be given before it is done with the first. */
  readonly batchesAhead: number;
  /** Checks the outputs of all these blocks as one list. */
  check(blocks: readonly ScannedBlock[]): Promise<CheckedOutputs>;
}

/** How long others in the thread may have to wait, milliseconds. */
const LONGEST_TURN_MS = 20;

/** Checks in the thread that asks, and lets others have their turns. */
export class InlineChecker implements OutputChecker {
  readonly batchSize = 128;
  readonly batchesAhead = 1;
  readonly #options: CheckOptions;
  #turnBegan = performance.now();

  constructor(options: CheckOptions) {
    this.#options = options;
  }

  async check(blocks: readonly ScannedBlock[]): Promise<CheckedOutputs> {
    if (performance.now() - this.#turnBegan > LONGEST_TURN_MS) {
      await sleep(0);
      this.#turnBegan = performance.now();
    }
    return checkHere(blocks, this.#options);
  }

  [Symbol.dispose](): void {}
}

/** In the thread that asks. */
export function checkHere(
  blocks: readonly ScannedBlock[],
  { viewPrivateKey, highestTokenId }: CheckOptions,
): CheckedOutputs {
  return checkOutputs(viewPrivateKey, scannableOutputs(blocks), highestTokenId);
}
