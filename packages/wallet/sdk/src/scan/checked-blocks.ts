import { type CheckedOutputs, KEY_LENGTH } from "./check-outputs.ts";
import type { OutputChecker } from "./output-checker.ts";
import type { ScannedBlock } from "./scanned-block.ts";

/** A block and the result of checking its outputs with the view key. */
export interface CheckedBlock {
  readonly block: ScannedBlock;
  readonly checked: CheckedOutputs;
}

/**
 * Checks blocks with the view key and yields the results in order. Blocks are checked in batches, because most blocks
 * have few outputs. While the checker works, up to `batchesAhead` batches are read in advance. If a read fails, the
 * earlier blocks are still yielded.
 */
export async function* checkedBlocks(
  blocks: AsyncIterable<ScannedBlock> | Iterable<ScannedBlock>,
  checker: OutputChecker,
): AsyncGenerator<readonly CheckedBlock[]> {
  const inFlight: Promise<readonly CheckedBlock[]>[] = [];
  let failure: { readonly error: unknown } | undefined;
  async function* readUntilFailure() {
    try {
      yield* blocks;
    } catch (error) {
      failure = { error };
    }
  }

  for await (const batch of batchesOf(readUntilFailure(), checker)) {
    const checked = checkBatch(batch, checker);
    // Prevent an unhandled rejection if the batch fails before it is awaited.
    checked.catch(() => {});
    inFlight.push(checked);
    if (inFlight.length >= checker.batchesAhead) yield await inFlight.shift()!;
  }
  for (const checked of inFlight) yield await checked;
  if (failure !== undefined) throw failure.error;
}

async function* batchesOf(
  blocks: AsyncIterable<ScannedBlock>,
  { batchSize, batchesAhead }: OutputChecker,
): AsyncGenerator<readonly ScannedBlock[]> {
  let batch: ScannedBlock[] = [];
  let outputs = 0;
  for await (const block of blocks) {
    batch.push(block);
    outputs += Math.max(1, outputCountOf(block));
    // A checker that reads ahead would hold a short batch back anyway.
    const isWaiting = block.endsRun === true && batchesAhead === 1;
    if (outputs < batchSize && !isWaiting) continue;
    yield batch;
    batch = [];
    outputs = 0;
  }
  if (batch.length > 0) yield batch;
}

async function checkBatch(
  blocks: readonly ScannedBlock[],
  checker: OutputChecker,
): Promise<readonly CheckedBlock[]> {
  const { opened, spendPublicKeys } = await checker.check(blocks);
  let start = 0;
  let next = 0;
  return blocks.map((block) => {
    const count = outputCountOf(block);
    const end = start + count;
    const first = next;
    while (next < opened.length && opened[next]!.position < end) next++;
    const own = opened.slice(first, next).map((one) => ({ ...one, position: one.position - start }));
    const keys = spendPublicKeys.subarray(start * KEY_LENGTH, end * KEY_LENGTH);
    start = end;
    return { block, checked: { count, opened: own, spendPublicKeys: keys } };
  });
}

function outputCountOf(block: ScannedBlock): number {
  return (block.encodedOutputs ?? block.outputs).length;
}
