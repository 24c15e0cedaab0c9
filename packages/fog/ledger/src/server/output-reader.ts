import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import { type NewOutputs, OUTPUT_RECORD_LENGTH, packOutput } from "../calls/index.ts";

/** The maximum number of blocks per read from a provider that returns whole blocks. */
const MAX_READ_SIZE = 1000;
/**
 * The number of outputs that a read aims for. Their call fits in a socket's buffer, so the enclave works on it during the next
 * read. The rest of a larger call would wait for that read, which blocks the event loop.
 */
const OUTPUTS_PER_READ = 512;

const FORMAT = { recordLength: OUTPUT_RECORD_LENGTH, pack: packOutput };

export type OutputBatch = Omit<NewOutputs, "firstIndex">;

/** Reads a provider's outputs as batches for the enclave. */
export class OutputReader {
  readonly #provider: BlockProvider;
  #readSize = MAX_READ_SIZE;

  constructor(provider: BlockProvider) {
    this.#provider = provider;
  }

  /**
   * Returns the outputs of at least one block from `start`, where the ledger has at least `height` blocks. A batch has whole
   * blocks, and ends once it has `batchSize` outputs.
   *
   * @throws RangeError if the provider lacks the block; BlockProviderError; the errors of `packOutput`
   */
  async read(start: bigint, height: bigint, batchSize: number): Promise<OutputBatch[]> {
    const targetCount = Math.min(batchSize, OUTPUTS_PER_READ);
    const range = await this.#provider.txOutRange?.(start, targetCount, FORMAT);
    if (range === undefined) return this.#readBlocks(start, height, batchSize);
    const { records, endBlock, latestBlock } = range;
    if (endBlock === start) throw missingBlockError(start);
    return [{ records, blockCount: endBlock, latestBlockVersion: latestBlock.version }];
  }

  async #readBlocks(start: bigint, height: bigint, batchSize: number): Promise<OutputBatch[]> {
    const size = Math.min(this.#readSize, Number(height - start));
    // If the read fails, the next one is smaller, in case the response was too large.
    this.#readSize = Math.ceil(size / 4);
    const indices = Array.from({ length: size }, (_, i) => start + BigInt(i));
    const { blocks, latestBlock } = await this.#provider.blocks(indices);
    const outputCount = blocks.reduce((sum, found) => sum + (found?.txOuts.length ?? 0), 0);
    this.#readSize = Math.min(MAX_READ_SIZE, Math.ceil((size * OUTPUTS_PER_READ) / outputCount));

    const batches: OutputBatch[] = [];
    let txOuts: Uint8Array[] = [];
    for (const [i, index] of indices.entries()) {
      const found = blocks[i];
      if (found === undefined) throw missingBlockError(index);
      for (const txOut of found.txOuts) txOuts.push(txOut);
      if (txOuts.length < batchSize && i < size - 1) continue;
      const records = packOutputs(txOuts);
      batches.push({ records, blockCount: index + 1n, latestBlockVersion: latestBlock.version });
      txOuts = [];
    }
    return batches;
  }
}

function packOutputs(txOuts: readonly Uint8Array[]): Uint8Array {
  const records = new Uint8Array(txOuts.length * OUTPUT_RECORD_LENGTH);
  for (const [i, txOut] of txOuts.entries())
    packOutput(txOut, txOut.length, records, i * OUTPUT_RECORD_LENGTH);
  return records;
}

function missingBlockError(index: bigint): RangeError {
  return new RangeError(`the ledger lacks block ${index}, which is below its height`);
}
